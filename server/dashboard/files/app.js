var sl,Re,$a,Dd,Bn,da,ga,_a,mr,Zs,ys,ba,$r,pr,hr,qd,tl={},nl=[],Fd=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,ll=Array.isArray;function Cn(e,t){for(var n in t)e[n]=t[n];return e}
function gr(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function _r(e,t,n){var o,s,l,r={};for(l in t)l=="key"?o=t[l]:l=="ref"?s=t[l]:r[l]=t[l];if(arguments.length>2&&(r.children=arguments.length>3?
sl.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(l in e.defaultProps)r[l]===void 0&&(r[l]=e.defaultProps[l]);return Xs(e,r,o,s,null)}function Xs(e,t,n,o,s){var l={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++$a,__i:-1,__u:0};return s==null&&Re.vnode!=null&&Re.vnode(l),l}function rl(e){return e.children}function el(e,t){this.props=e,this.context=t}function co(e,t){if(t==null)return e.__?co(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?co(e):null}function jd(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],l=Cn({},t);l.__v=t.__v+1,Re.vnode&&Re.vnode(l),br(e.__P,l,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??co(t),!!(32&t.__u),s),l.__v=t.__v,l.__.__k[l.__i]=l,xa(o,l,s),t.__e=t.__=null,l.__e!=n&&wa(l)}}function wa(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),wa(e)}function ma(e){(!e.__d&&(e.__d=!0)&&Bn.push(e)&&!ol.__r++||da!=Re.debounceRendering)&&((da=Re.debounceRendering)||ga)(ol)}function ol(){
try{for(var e,t=1;Bn.length;)Bn.length>t&&Bn.sort(_a),e=Bn.shift(),t=Bn.length,jd(e)}finally{Bn.length=ol.__r=0}}function ya(e,t,n,o,s,l,r,i,u,f,h){var g,m,_,y,S,A,O=o&&o.__k||nl,v=t.length;for(u=Hd(n,
t,O,u,v),g=0;g<v;g++)(_=n.__k[g])!=null&&(m=_.__i!=-1&&O[_.__i]||tl,_.__i=g,A=br(e,_,m,s,l,r,i,u,f,h),y=_.__e,_.ref&&m.ref!=_.ref&&(m.ref&&wr(m.ref,null,_),h.push(_.ref,_.__c||y,_)),S==null&&y!=null&&
(S=y),4&_.__u?(u=va(_,u,e),m.__e&&(m.__e=null)):typeof _.type=="function"&&A!==void 0?u=A:y&&(u=y.nextSibling),_.__u&=-7);return n.__e=S,u}function Hd(e,t,n,o,s){var l,r,i,u,f,h=n.length,g=h,m=0;for(e.
__k=new Array(s),l=0;l<s;l++)(r=t[l])!=null&&typeof r!="boolean"&&typeof r!="function"?(typeof r=="string"||typeof r=="number"||typeof r=="bigint"||r.constructor==String?r=e.__k[l]=Xs(null,r,null,null,
null):ll(r)?r=e.__k[l]=Xs(rl,{children:r},null,null,null):r.constructor===void 0&&r.__b>0?r=e.__k[l]=Xs(r.type,r.props,r.key,r.ref?r.ref:null,r.__v):e.__k[l]=r,u=l+m,r.__=e,r.__b=e.__b+1,i=null,(f=r.__i=
Id(r,n,u,g))!=-1&&(g--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>h?m--:s<h&&m++),typeof r.type!="function"&&(r.__u|=4)):f!=u&&(f==u-1?m--:f==u+1?m++:(f>u?m--:m++,r.__u|=4))):e.__k[l]=null;
if(g)for(l=0;l<h;l++)(i=n[l])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=co(i)),Ta(i,i));return o}function va(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
va(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=co(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function Id(e,t,n,o){var s,l,r,i=e.key,u=e.type,f=t[n],h=f!=null&&(2&f.__u)==0;if(f===null&&i==null||h&&i==f.key&&u==f.type)return n;if(o>(h?1:0)){for(s=n-1,l=n+1;s>=0||l<t.length;)if((f=t[r=s>=0?s--:
l++])!=null&&(2&f.__u)==0&&i==f.key&&u==f.type)return r}return-1}function pa(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||Fd.test(t)?n:n+"px"}function Ys(e,t,n,o,s){var l,
r;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||pa(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||pa(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")l=t!=(t=t.replace(ba,"$1")),r=t.toLowerCase(),t=r in e||t=="onFocusOut"||t=="onFocusIn"?r.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+l]=n,n?o?n[ys]=o[ys]:(n[ys]=$r,e.addEventListener(t,l?hr:
pr,l)):e.removeEventListener(t,l?hr:pr,l);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function ha(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[Zs]==null)t[Zs]=$r++;else if(t[Zs]<n[ys])return;return n(Re.event?Re.event(t):t)}}}function br(e,t,n,o,s,l,r,i,u,f){
var h,g,m,_,y,S,A,O,v,P,T,G,N,ee,Y,ne,z=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(u=!!(32&n.__u),l=[i=t.__e=n.__e]),(h=Re.__b)&&h(t);e:if(typeof z=="function"){g=r.length;try{if(v=t.props,
P=z.prototype&&z.prototype.render,T=(h=z.contextType)&&o[h.__c],G=h?T?T.props.value:h.__:o,n.__c?O=(m=t.__c=n.__c).__=m.__E:(P?t.__c=m=new z(v,G):(t.__c=m=new el(v,G),m.constructor=z,m.render=Bd),T&&T.
sub(m),m.state||(m.state={}),m.__n=o,_=m.__d=!0,m.__h=[],m._sb=[]),P&&m.__s==null&&(m.__s=m.state),P&&z.getDerivedStateFromProps!=null&&(m.__s==m.state&&(m.__s=Cn({},m.__s)),Cn(m.__s,z.getDerivedStateFromProps(
v,m.__s))),y=m.props,S=m.state,m.__v=t,_)P&&z.getDerivedStateFromProps==null&&m.componentWillMount!=null&&m.componentWillMount(),P&&m.componentDidMount!=null&&m.__h.push(m.componentDidMount);else{if(P&&
z.getDerivedStateFromProps==null&&v!==y&&m.componentWillReceiveProps!=null&&m.componentWillReceiveProps(v,G),t.__v==n.__v||!m.__e&&m.shouldComponentUpdate!=null&&m.shouldComponentUpdate(v,m.__s,G)===!1){
t.__v!=n.__v&&(m.props=v,m.state=m.__s,m.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(E){E&&(E.__=t)}),nl.push.apply(m.__h,m._sb),m._sb=[],m.__h.length&&r.push(m),i=co(n);break e}m.componentWillUpdate!=
null&&m.componentWillUpdate(v,m.__s,G),P&&m.componentDidUpdate!=null&&m.__h.push(function(){m.componentDidUpdate(y,S,A)})}if(m.context=G,m.props=v,m.__P=e,m.__e=!1,N=Re.__r,ee=0,P)m.state=m.__s,m.__d=
!1,N&&N(t),h=m.render(m.props,m.state,m.context),nl.push.apply(m.__h,m._sb),m._sb=[];else do m.__d=!1,N&&N(t),h=m.render(m.props,m.state,m.context),m.state=m.__s;while(m.__d&&++ee<25);m.state=m.__s,m.
getChildContext!=null&&(o=Cn(Cn({},o),m.getChildContext())),P&&!_&&m.getSnapshotBeforeUpdate!=null&&(A=m.getSnapshotBeforeUpdate(y,S)),Y=h!=null&&h.type===rl&&h.key==null?Sa(h.props.children):h,i=ya(e,
ll(Y)?Y:[Y],t,n,o,s,l,r,i,u,f),m.base=t.__e,t.__u&=-161,m.__h.length&&r.push(m),O&&(m.__E=m.__=null)}catch(E){if(r.length=g,t.__v=null,u||l!=null){if(E.then){for(t.__u|=u?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;l!=null&&(l[l.indexOf(i)]=null),t.__e=i}else if(l!=null)for(ne=l.length;ne--;)gr(l[ne])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),E.then||ka(t),Re.__e(E,t,n)}}else l==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=Wd(n.__e,t,n,o,s,l,r,u,f);return(h=Re.diffed)&&h(t),128&t.__u?void 0:i}function ka(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(ka))}function xa(e,t,n){for(var o=0;o<
n.length;o++)wr(n[o],n[++o],n[++o]);Re.__c&&Re.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(l){l.call(s)})}catch(l){Re.__e(l,s.__v)}})}function Sa(e){return typeof e!="object"||e==
null||e.__b>0?e:ll(e)?e.map(Sa):e.constructor!==void 0?null:Cn({},e)}function Wd(e,t,n,o,s,l,r,i,u){var f,h,g,m,_,y,S,A=n.props||tl,O=t.props,v=t.type;if(v=="svg"?s="http://www.w3.org/2000/svg":v=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),l!=null){for(f=0;f<l.length;f++)if((_=l[f])&&"setAttribute"in _==!!v&&(v?_.localName==v:_.nodeType==3)){e=_,l[f]=null;break}}
if(e==null){if(v==null)return document.createTextNode(O);e=document.createElementNS(s,v,O.is&&O),i&&(Re.__m&&Re.__m(t,l),i=!1),l=null}if(v==null)A===O||i&&e.data==O||(e.data=O);else{if(l=v=="textarea"&&
O.defaultValue!=null?null:l&&sl.call(e.childNodes),!i&&l!=null)for(A={},f=0;f<e.attributes.length;f++)A[(_=e.attributes[f]).name]=_.value;for(f in A)_=A[f],f=="dangerouslySetInnerHTML"?g=_:f=="childre\
n"||f in O||f=="value"&&"defaultValue"in O||f=="checked"&&"defaultChecked"in O||Ys(e,f,null,_,s);for(f in O)_=O[f],f=="children"?m=_:f=="dangerouslySetInnerHTML"?h=_:f=="value"?y=_:f=="checked"?S=_:i&&
typeof _!="function"||A[f]===_||Ys(e,f,_,A[f],s);if(h)i||g&&(h.__html==g.__html||h.__html==e.innerHTML)||(e.innerHTML=h.__html),t.__k=[];else if(g&&(e.innerHTML=""),ya(t.type=="template"?e.content:e,ll(
m)?m:[m],t,n,o,v=="foreignObject"?"http://www.w3.org/1999/xhtml":s,l,r,l?l[0]:n.__k&&co(n,0),i,u),l!=null)for(f=l.length;f--;)gr(l[f]);i&&v!="textarea"||(f="value",v=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||v=="progress"&&!y||v=="option"&&y!=A[f])&&Ys(e,f,y,A[f],s),f="checked",S!=null&&S!=e[f]&&Ys(e,f,S,A[f],s))}return e}function wr(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){Re.__e(s,n)}}function Ta(e,t,n){var o,s;if(Re.unmount&&Re.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||wr(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(l){Re.__e(l,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Ta(o[s],t,n||typeof e.type!="function");n||
gr(e.__e),e.__c=e.__=e.__e=void 0}function Bd(e,t,n){return this.constructor(e,n)}function Ma(e,t,n){var o,s,l,r;t==document&&(t=document.documentElement),Re.__&&Re.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,l=[],r=[],br(t,e=(!o&&n||t).__k=_r(rl,null,[e]),s||tl,tl,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?sl.call(t.childNodes):null,l,!o&&n?n:s?s.__e:t.firstChild,o,r),xa(l,e,r),e.props.
children=null}sl=nl.slice,Re={__e:function(e,t,n,o){for(var s,l,r;t=t.__;)if((s=t.__c)&&!s.__)try{if((l=s.constructor)&&l.getDerivedStateFromError!=null&&(s.setState(l.getDerivedStateFromError(e)),r=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),r=s.__d),r)return s.__E=s}catch(i){e=i}throw e}},$a=0,Dd=function(e){return e!=null&&e.constructor===void 0},el.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=Cn({},this.state),typeof e=="function"&&(e=e(Cn({},n),this.props)),e&&Cn(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),ma(this))},el.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),ma(this))},el.prototype.render=rl,Bn=[],ga=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,_a=function(e,t){return e.__v.
__b-t.__v.__b},ol.__r=0,mr=Math.random().toString(8),Zs="__d"+mr,ys="__a"+mr,ba=/(PointerCapture)$|Capture$/i,$r=0,pr=ha(!1),hr=ha(!0),qd=0;var uo,Je,yr,Pa,al=0,Da=[],et=Re,Ca=et.__b,Ea=et.__r,Aa=et.diffed,Oa=et.__c,Na=et.unmount,Ra=et.__;function vs(e,t){et.__h&&et.__h(Je,e,al||t),al=0;var n=Je.__H||(Je.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function J(e){return al=1,zd(Fa,e)}function zd(e,t,n){var o=vs(uo++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):Fa(void 0,t),function(i){var u=o.__N?o.__N[0]:o.__[0],f=o.t(u,i);u!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Je,!Je.__f)){var s=function(i,u,f){if(!o.__c.__H)return!0;var h=!1,g=o.__c.props!==i;if(o.__c.__H.__.some(function(_){if(_.__N){h=!0;var y=_.__[0];_.__=
_.__N,_.__N=void 0,y!==_.__[0]&&(g=!0)}}),l){var m=l.call(this,i,u,f);return h?m||g:m}return!h||g};Je.__f=!0;var l=Je.shouldComponentUpdate,r=Je.componentWillUpdate;Je.componentWillUpdate=function(i,u,f){
if(this.__e){var h=l;l=void 0,s(i,u,f),l=h}r&&r.call(this,i,u,f)},Je.shouldComponentUpdate=s}return o.__N||o.__}function kt(e,t){var n=vs(uo++,3);!et.__s&&kr(n.__H,t)&&(n.__=e,n.u=t,Je.__H.__h.push(n))}
function Le(e,t){var n=vs(uo++,4);!et.__s&&kr(n.__H,t)&&(n.__=e,n.u=t,Je.__h.push(n))}function de(e){return al=5,Et(function(){return{current:e}},[])}function Et(e,t){var n=vs(uo++,7);return kr(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function qa(e){var t=vs(uo++,10),n=J();return t.__=e,Je.componentDidCatch||(Je.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function Vd(){for(var e;e=Da.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(il),t.__h.some(vr),t.__h=[]}catch(n){t.__h=[],et.__e(n,e.__v)}}}et.__b=function(e){Je=null,Ca&&Ca(e)},et.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Ra&&Ra(e,t)},et.__r=function(e){Ea&&Ea(e),uo=0;var t=(Je=e.__c).__H;t&&(yr===Je?(t.__h=[],Je.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(il),t.__h.some(vr),t.__h=[],uo=0)),yr=Je},et.diffed=function(e){Aa&&Aa(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Da.push(t)!==1&&Pa===et.requestAnimationFrame||((Pa=et.requestAnimationFrame)||
Ud)(Vd)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),yr=Je=null},et.__c=function(e,t){t.some(function(n){try{n.__h.some(il),n.__h=n.__h.filter(function(o){return!o.__||vr(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],et.__e(o,n.__v)}}),Oa&&Oa(e,t)},et.unmount=function(e){Na&&Na(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{il(o)}catch(s){t=s}}),n.__H=void 0,t&&
et.__e(t,n.__v))};var La=typeof requestAnimationFrame=="function";function Ud(e){var t,n=function(){clearTimeout(o),La&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);La&&(t=requestAnimationFrame(
n))}function il(e){var t=Je,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Je=t}function vr(e){var t=Je;e.__c=e.__(),Je=t}function kr(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function Fa(e,t){return typeof t=="function"?t(e):t}var ja=new URL("../../api/v1/",import.meta.url),xr=`pogod ${ja.pathname}`,Gd=1e4,mo=new EventTarget,He={name:"",role:"",session:!1,tokens:!1},fo=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function tt(e){return e instanceof fo?e:new fo(0,String(e))}function ul(){return He.role==="read"||nt()}function nt(){return He.role==="operate"||He.role==="admin"}function ge(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,l])=>`${s}=${encodeURIComponent(String(l))}`).join("&");return o?`${e}?${o}`:e}function me(...e){return e.map(encodeURIComponent).join(
"/")}function kn(e,t){let n=AbortSignal.timeout(Gd);return Sr("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function De(e,t,n){let o={body:n&&JSON.stringify(n)};try{return await Sr(e,t,o)}catch(s){
if(tt(s).status!==419)throw s;return await Pr(),Sr(e,t,o)}}function zo(){mo.dispatchEvent(new Event("change"))}async function Sr(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new fo(400,'A browser canno\
t ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Tr();s&&o.set("Authorization",`Bearer ${s}`),e!=="GET"&&(o.set("Content-Type","application/json"),He.csrf_token&&o.
set("X-CSRF-TOKEN",He.csrf_token));let l;try{l=await fetch(new URL(t,ja),{...n,method:e,headers:o})}catch{let u=e==="GET"?"":" The change may have been made: look before you try again.";throw new fo(0,
`The node does not answer.${u}`)}let r=await l.json().catch(()=>{});if(l.ok&&(r!==void 0||l.status===204))return r;[401,403].includes(l.status)&&t!=="session"&&mo.dispatchEvent(new Event("refused"));let i=r?.
detail??r?.message??`The answer (${l.status}) is not one of pogod's.`;throw new fo(l.status,i,r?.count)}var cl="";function Tr(){try{return localStorage.getItem(xr)??cl}catch{return cl}}function Mr(e){
cl="";try{e?localStorage.setItem(xr,e):localStorage.removeItem(xr)}catch{cl=e}}async function Pr(){let e=Tr();try{He=await kn("session")}catch(t){if(tt(t).status!==401||!e)throw t;Tr()===e&&Mr(""),He=
await kn("session")}return He}async function Ha(e){let t=await De("POST","session",e);Mr(t.secret)}async function Ia(){try{await De("DELETE","session")}finally{Mr("")}}function C(e,t={}){return ge(`#/${e}`,t)}function At({queue:e,id:t}){return C("job",{queue:e,id:t})}function Cr(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function _e(e){let{view:t,params:n}=Cr();return C(t,{...n,...e})}function Vo(e){location.hash=e}function po(e){location.replace(e)}function Wa(){let[e,t]=J(Cr);return kt(
()=>{let n=()=>t(Cr());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function ks(e){let t;return()=>t??=e()}var Jd=ks(()=>new Intl.NumberFormat("en")),Qd=ks(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),Ba=ks(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Kd=ks(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Yd=ks(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),Ce="\u2013",D=e=>Jd().format(e),En=e=>Qd().format(e);function gt(e){return e===null?Ce:e>0&&e<.01?"<0.01":e>=100?D(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function K(e,t,n=`${t}s`){return`${D(e)} ${e===1?t:n}`}function rn(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${gt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function xs(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function Pe(e){return e===null?Ce:e<.001?"<1 ms":e<.9995?`${gt(Math.round(e*1e4)/10)} ms`:e<59.95?`${gt(Math.round(e*10)/
10)} s`:xt(Math.round(e))}function xt(e){let t=Math.max(Math.floor(e),0),n=(o,s,l,r)=>{let i=Math.floor(t%o/l);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${r}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Er=0;function za(e){let t=Date.parse(e)-Date.now();Math.abs(t-Er)>3e3&&(Er=t)}var an=()=>(Date.now()+Er)/1e3,xe=e=>Date.parse(e)/
1e3,Bt=e=>xt(an()-xe(e));function fl(e){let t=an()-xe(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${xt(t).split(" ",2).join(" ")} ago`:`in ${xt(t>-60?-t:Math.floor(-t/60)*60)}`}var dl=()=>Ba().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Xe=e=>Ba().format(e*1e3),Ss=e=>Kd().format(e*1e3),Va=e=>Yd().format(e*1e3);function pe(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function cn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function Ua(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var An={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var Zd=1e4,Xd=350,Ar=!1,Or=0,Ts=()=>history.state??{};function ml(e){history.replaceState({...Ts(),...e},"")}function Ga(e,t){let n=de(null),o=de(t);return Le(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Ts().top===void 0?void 0:em(Ts())),[e]),n}function em({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
r),s=setTimeout(l,Zd);function l(){Ar=!1,clearTimeout(s),o.disconnect(),n.abort()}function r(){scrollTo(0,e);let u=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);u?.focus({preventScroll:!0}),scrollY>=e-1&&(u||!t)&&l()}Ar=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,l,{signal:n.signal,passive:!0});return o.observe(document.body),l}function tm({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&ml({top:scrollY,link:t.closest("main")?t.hash:void 0})}function nm(){clearTimeout(Or),Ar||(Or=setTimeout(()=>ml({top:scrollY,link:void 0}),
Xd))}history.scrollRestoration="manual";addEventListener("click",tm);addEventListener("scroll",nm,{passive:!0});addEventListener("popstate",()=>clearTimeout(Or));var Ee=2e3,Ie=5e3,ot=15e3;function Nr(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:u}=n=new AbortController;(i||!document.hidden)&&await e(u,i),u.aborted||
(o=setTimeout(s,t,!1))}let l=()=>s(!0),r=()=>document.hidden||s(!1);return mo.addEventListener("change",l),document.addEventListener("visibilitychange",r),s(!0),()=>{clearTimeout(o),n.abort(),mo.removeEventListener(
"change",l),document.removeEventListener("visibilitychange",r)}}var om=0;function Rr(e){Le(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((om+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function U(e,t){let[n,o]=J({});return Rr(e!==""&&n.path!==e),Le(()=>{if(e)return Nr(async s=>{try{let l=await kn(e,s);s.aborted||o({path:e,data:l})}catch(l){if(s.aborted)return;
let r=tt(l);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:r}))}},t)},[e,t]),e?n:{}}function Ja(){let[,e]=J(0);Le(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function Uo(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var Ka=function(e,t,n,o){var s;t[0]=0;for(var l=1;l<t.length;l++){var r=t[l++],i=t[l]?(t[0]|=r?1:2,n[t[l++]]):t[++l];r===3?o[0]=i:r===4?o[1]=Object.assign(o[1]||{},i):r===5?(o[1]=o[1]||{})[t[++l]]=i:r===
6?o[1][t[++l]]+=i+"":r?(s=e.apply(i,Ka(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[l-2]=0,t[l]=s)):o.push(i)}return o},Qa=new Map;function Ya(e){var t=Qa.get(this);return t||(t=new Map,Qa.set(this,t)),
(t=Ka(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,l=1,r="",i="",u=[0],f=function(m){l===1&&(m||(r=r.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?u.push(0,m,r):l===3&&(m||r)?(u.push(3,m,r),l=2):l===2&&r===
"..."&&m?u.push(4,m,0):l===2&&r&&!m?u.push(5,0,!0,r):l>=5&&((r||!m&&l===5)&&(u.push(l,0,r,s),l=6),m&&(u.push(l,m,0,s),l=6)),r=""},h=0;h<n.length;h++){h&&(l===1&&f(),f(h));for(var g=0;g<n[h].length;g++)
o=n[h][g],l===1?o==="<"?(f(),u=[u],l=3):r+=o:l===4?r==="--"&&o===">"?(l=1,r=""):r=o+r[0]:i?o===i?i="":r+=o:o==='"'||o==="'"?i=o:o===">"?(f(),l=1):l&&(o==="="?(l=5,s=r,r=""):o==="/"&&(l<5||n[h][g+1]===
">")?(f(),l===3&&(u=u[0]),l=u,(u=u[0]).push(2,0,l),l=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),l=2):r+=o),l===3&&r==="!--"&&(l=4,u=u[0])}return f(),u})(e)),t),arguments,[])).length>1?t:t[0]}var a=Ya.bind(_r);var sm={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function Dt({name:e}){return a`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${sm[e]} /></svg>`}var pl=()=>{},Za=()=>{};function ho(e){Za({content:e})}function Lr(e){pl(e)}function Xa(){let[e,t]=J(void 0),[n,o]=J(void 0),s=de(null);[pl,Za]=[t,o],kt(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let l=()=>s.current?.close();return Le(()=>(n&&s.current?.showModal(),addEventListener("hashchange",l),()=>removeEventListener("hashchange",l)),[n]),a`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(l)}</dialog>
		<div class="messages" role="status">
			${e&&a`<div class="message ${e.bad?"bad":""}">
				<${Dt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&a`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Dt} name="close" />
				</button>
			</div>`}
		</div>`}function _t({verb:e,of:t,act:n,ask:o,style:s,children:l}){let[r,i]=J(!1);if(!nt())return null;async function u(){if(!r){i(!0);try{pl(await n())}catch(h){pl({text:pe(tt(h).message),bad:!0})}i(
!1),zo()}}let f=h=>a`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${h}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(h(),u())}>${e}</button>
		</div>`;return a`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${l?e:void 0}
			aria-disabled=${r} onClick=${o?()=>ho(f):u}>
		${l??e}
	</button>`}function Ms({kind:e,name:t,paused:n,style:o}){return a`<${_t} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await De("POST",me(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function ce({title:e,above:t,badge:n,children:o}){return kt(()=>{document.title=`${e} \xB7 ${He.application?.name??"pogod"}`},[e]),a`<header class="heading">
		<div class="title">
			${t&&a`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function W({title:e,aside:t,children:n}){return a`<section class="card">
		${e&&a`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function be({label:e,value:t,note:n,href:o,tone:s}){return a`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function We({tone:e="calm",children:t}){return a`<span class="badge ${e}">${t}</span>`}function se({title:e,children:t}){return a`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function ae({
tone:e,children:t}){return a`<div class="callout ${e}"><${Dt} name=${e} /><div>${t}</div></div>`}function re({of:e}){return e.problem?a`<${ae} tone="bad">${pe(e.problem.message)}<//>`:a`<div class="loading"></div>`}
function Be({at:e}){return e?a`<time datetime=${e} title=${Xe(xe(e))}>${fl(e)}</time>`:Ce}function un({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return a`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function ec({tags:e}){return e.map(t=>a`<a class="tag" href=${C("jobs",{tag:t})}>${t}</a>`)}function On({n:e,href:t,label:n,tone:o}){return e===0?a`<span class="faint">0</span>`:
a`<a class="count ${o??""}" href=${t} aria-label="${D(e)} ${n}">${D(e)}</a>`}function fn({rows:e}){let t=e.filter(([,n])=>n||n===0);return a`<dl class="facts">${t.map(([n,o])=>a`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function hl({label:e,children:t}){return a`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function zn({label:e,options:t,param:n,value:o}){return a`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,l])=>a`
			<a href=${_e({[n]:s,from:""})} aria-current=${s===o}>${l}</a>
		`)}
	</div>`}function qt({label:e,param:t="match",value:n=""}){let[o,s]=J(n),l=de(0);kt(()=>s(i=>i.trim()===n?i:n),[n]),kt(()=>()=>clearTimeout(l.current),[]);function r({currentTarget:{value:i}}){s(i),clearTimeout(
l.current),l.current=setTimeout(()=>po(_e({[t]:i.trim(),from:""})),150)}return a`<input type="search" aria-label=${e} placeholder=${e} value=${o} onInput=${r} />`}function Go(e,t=""){return e.toLowerCase().
includes(t.toLowerCase())}function $o(e){try{return e(localStorage)??null}catch{return null}}var qr=new URL("icon.svg",import.meta.url).href;function tc({entry:e,overview:t,away:n,onSignOut:o}){let s=de(null);Le(()=>{let h=s.current?.querySelector("[aria-current]");s.current?.scrollTo((h?.offsetLeft??
0)-100,0)},[e]);let l=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedule\
s","Schedules",t?.schedules.failing_total,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:r}=He,i=l.filter(([
h])=>h!=="batches"||He.batches),u=He.name==="anyone"?t?.node.mode:He.name,f=()=>Ia().then(o,o);return a`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${C("")}>
			<img src=${qr} alt="" width="24" height="24" />
			<span>${r?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${i.map(([h,g,m,_])=>a`<li>
				<a href=${C(h)} aria-current=${h===e?"page":void 0}>
					<${Dt} name=${h||"overview"} />
					${g}
					${!!m&&a`<span class="wrong">${En(m)}<span class="unseen"> ${_}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&a`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${u}${He.role==="read"&&" \xB7 read only"}</p>
				${r&&/^https?:/.test(r.url)&&a`
					<p><a href=${r.url}>To the application</a></p>
				`}
			</div>
			${He.session&&a`<button class="link" onClick=${f}>Sign out</button>`}
			<${lm} />
		</div>
	</nav>`}var Dr="pogod theme",Fr=matchMedia("(prefers-color-scheme: dark)");function nc(e){document.documentElement.dataset.theme=e??(Fr.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var oc=()=>nc(
$o(e=>e.getItem(Dr)));Fr.addEventListener("change",oc);oc();function lm(){let[,e]=J(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Fr.matches;$o(s=>o?
s.removeItem(Dr):s.setItem(Dr,t)),nc(t),e(t)}return a`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Dt} name="theme" />
	</button>`}function Qe({label:e,columns:t,rows:n,id:o,order:s}){let l=t.filter(g=>g!==!1),r=de(null),i=de(new Map),u=g=>i.current.get(o(g))??i.current.size,f=Uo(r.current)?[...n].sort((g,m)=>u(g)-u(m)):n;i.current=
new Map(f.map((g,m)=>[o(g),m]));let h=l.map(g=>a`
		<th scope="col" class=${g.style} aria-sort=${g.order&&g.order===s?"descending":void 0}>
			${g.order?a`<a href=${_e({order:g.order})}>${g.title}</a>`:a`<span>${g.title}</span>`}
		</th>
	`);return a`<table aria-label=${e}>
		<thead>
			<tr>${h}</tr>
		</thead>
		<tbody ref=${r}>
			${f.map(g=>a`<tr key=${o(g)}>
				${l.map(m=>a`<td class=${m.style}>${m.cell(g)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var at=50;function Vn(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Un({from:e,total:t}){if(t<=at&&e===0)return null;let n=Math.min(e+at,t);return a`<footer>
		<span>${D(Math.min(e+1,n))} to ${D(n)} of ${D(t)}</span>
		<div class="actions">
			${e>0&&a`
				<a class="button" href=${_e({from:Math.max(e-at,0)||""})}>Previous</a>
			`}
			${n<t&&a`<a class="button" href=${_e({from:n})}>Next</a>`}
		</div>
	</footer>`}function sc({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function rm({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await De("POST",me("batches",e,"cancel")),{text:"Cancelled the batch."}),l=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&a`
		<${_t} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${l} />
	`}function lc({params:e}){let t=U(He.batches?ge("batches",{match:e.match,cursor:e.from}):"",Ie),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:r=>a`<div class="with-badge">
				<a class="row" href=${C("jobs",{tag:r.tag})}>${r.name||r.id}</a>
				<${We} tone=${sc(r)[1]}>${sc(r)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:r=>a`<progress aria-label="${r.progress}% done" max="100" value=${r.progress}></progress>`},{title:"Done",style:"number w8",cell:r=>`${D(r.total-r.
pending)} of ${D(r.total)}`},{title:"Failed",style:"number w5",cell:r=>a`<${On} n=${r.failed} tone="bad" label="failed"
				href=${C("jobs",{state:"failed",tag:r.tag})} />`},{title:"Created",style:"number w8 small muted",cell:r=>a`<${Be} at=${r.created_at} />`},nt()&&{title:"Actions",style:"buttons w7 small",cell:r=>a`<${rm} batch=${r} />`}];
if(!He.batches)return a`<${ce} title="Batches" />
			<${W}>
				<${se} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let l=e.match?"No batch has such a name":"No batches yet";return a`<${ce} title="Batches"><${qt} label="Find a batch" value=${e.match} /><//>
		<${W}>
			${!n&&a`<${re} of=${t} />`}
			${n?.length===0&&a`<${se} title=${l}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&a`
				<${Qe} label="Batches" columns=${s} rows=${n}
					id=${r=>r.id} />
			`}
			${(o||e.from)&&a`<footer>
				<span></span>
				<div class="actions">
					${e.from&&a`<a class="button" href=${_e({from:""})}>Newest</a>`}
					${o&&a`<a class="button" href=${_e({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var im=[{title:"Channel",cell:({name:e})=>a`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?a`<span class="faint">${Ce}</span>`:
D(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>D(e)}];function rc({params:e}){let t=U("apps",Ie),n=t.data?.apps??[],o=n.find(({id:h})=>h===e.app)??n.at(0),s=U(o?ge(me("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Ie),{channels:l,total:r=0,unanswered:i=[]}=s.data??{},u=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&a`
		<${W} title=${o.id} aside="${K(o.connections,"connection")} · ${K(o.channels,"channel")}">
			${!l&&a`<${re} of=${s} />`}
			${l?.length===0&&a`<${se} title=${u}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!l?.length&&a`
				<${Qe} label="Channels" columns=${im} rows=${l}
					id=${h=>h.name} />
				${r>l.length&&a`<footer>
					The largest ${l.length} of ${D(r)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return a`<${ce} title="Channels">
			${o&&a`<${qt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&a`
				<${zn} label="App" param="app" value=${o?.id} options=${n.map(({id:h})=>[h,h])} />
			`}
		<//>
		${!t.data&&a`<${re} of=${t} />`}
		${t.data&&!o&&a`<${W}>
			<${se} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&a`<${ae} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${f}`}var Ps=e=>e.name||e.id;function Jo(){let{data:e}=U("nodes",ot*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function ic(){let e=U("nodes",Ee),t=e.data?.nodes;return a`<${ce} title="Cluster" />
		${t?a`
			<${am} nodes=${t} />
			<div class="nodes">${t.map(n=>a`<${um} key=${n.id} node=${n} />`)}</div>
		`:a`<${re} of=${e} />`}`}function am({nodes:e}){let t=e.filter(r=>r.voter),n=e.filter(r=>!r.up).map(Ps),o=t.filter(r=>r.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return a`<${ae} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(r=>r.leader))return a`<${ae} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let l=o?`${K(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return a`<${ae} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${l}
	<//>`}var jr=(e,t)=>a`<span class=${e?"bad":""}>${t}</span>`;function cm(e){return e===null?Ce:jr(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${Pe(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function um({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=a`<${We} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,l=t?.storage,r=[["Last heard",!n&&a`<${Be} at=${e.
last_heard_at} />`],["Lag",e.lag?K(e.lag,"entry","entries"):"none"],["Clock",n&&cm(e.clock_offset_ms)],["Round trip",n&&!e.self&&Pe(e.round_trip_ms/1e3)],["Free disk",l&&jr(l.low_space,rn(l.disk_free_bytes))],
["Data and log",l&&`${rn(l.file_bytes)} and ${rn(l.log_bytes)}`],["A sync takes",l&&jr(l.slow,l.sync_median_ms?Pe(l.sync_median_ms/1e3):Ce)],["Sockets",t?.hub&&D(t.hub.connections)],["Up for",t&&Bt(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",a`<code>${e.id}</code>`]];return a`<${W} title=${a`${Ps(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>a`<${ae} tone="warn">${pe(i)}<//>`)}
		${n&&e.error&&a`<${ae} tone="warn">${pe(e.error)}<//>`}
		<${fn} rows=${r} />
	<//>`}function ac(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new Hr(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var fm=new TextDecoder(
"utf-8",{ignoreBOM:!0}),Hr=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#l(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#r(
t);return{kind:o.every(([s],l)=>s===String(l))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#r(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#r(t){let n=this.#i();this.#s("{");let o=[];for(;o.length<n;){let s=this.value(t+1).text;o.push(
[s.startsWith("\0")?s.slice(s.lastIndexOf("\0")+1):s,this.value(t+1)])}return this.#s("}"),o}#n(t,n){let o=this.#i();this.#s(t);let s=this.#l(o);return this.#s(n),s}#i(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#l(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#s(t){if(this.#l(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#l(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return fm.decode(this.#t.subarray(this.#e,this.#e+=t))}};var cc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",dm=new RegExp(cc,
"i"),mm=new RegExp(`(?:${cc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),$l="\u2022\u2022\u2022\u2022\u2022\u2022",Wr=e=>dm.test(e);function gl(e){
let t=mm.exec(e);return t?e.slice(0,t.index+t[0].length)+$l:e}function Cs(e){return pm(e)??ac(e)??{kind:"string",text:e}}function _o(e){return e.kind==="string"?Cs(e.text):e}function pm(e){if(!/^\s*[[{]/.
test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",
members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function go(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function Qo({payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.
exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var hm=new RegExp("^(?:job|connection|queue|delay|afterCommit|middleware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$"),uc='{"mess\
enger":1,';function $m(e){let t=/^"(?:php|body)":"(?:[^"\\]|\\.)*"/.exec(e.slice(uc.length))?.[0],n=Cs(`{${t??""}}`),[o,s]=[go(n,"php"),go(n,"body")];return(o?go(_o(o),"message"):s&&_o(s))??{kind:"str\
ing",text:""}}function fc(e){let t=e.startsWith(uc)?$m(e):Cs(e);if(!t.members)return gl(t.text.slice(0,400)).slice(0,200);let n=go(go(t,"data"),"command"),s=(n?(_o(n).members??[]).filter(([l])=>!hm.test(
l)):t.members).filter(([,l])=>l.text!=="null");return dc(s,0).slice(0,200)}function dc(e,t){return e.slice(0,8).map(([o,s])=>Wr(o)?`${o}: ${$l}`:/^\d+$/.test(o)?Ir(_o(s),t):`${o}: ${Ir(_o(s),t)}`).join(
", ")+(e.length>8?", \u2026":"")}function Ir(e,t){let n=r=>r.slice(r.lastIndexOf("\\")+1);if(!e.members)return gl(e.text.slice(0,400)).slice(0,80);let[o,s]=[go(e,"class"),go(e,"id")];if(e.text.endsWith(
"\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Ir(s,t)}`;if(e.text)return n(e.text);let l=t<2?dc(e.members,t+1):"\u2026";return e.kind==="list"?`[${l}]`:`{${l}}`}var mc=100,gm=600;function Br({value:e,depth:t=0}){let[n,o]=J(mc),{members:s}=e;if(!s)return a`<${pc} value=${e} />`;let l=t<4&&s.length<=24,r=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*mc);return a`<ul>
		${s.slice(0,n).map(([u,f])=>a`
			<${_m} name=${u} value=${f} depth=${t} open=${l&&u!==r} />
		`)}
		${s.length>n&&a`<li>
			<button class="link" onClick=${i}>${D(s.length-n)} more</button>
		</li>`}
		${s.length===0&&a`<li class="muted">empty</li>`}
	</ul>`}function _m({name:e,value:t,depth:n,open:o}){let s=Et(()=>_o(t),[t]),[l,r]=J(o&&(n<2||(s.members?.length??0)<=8)),[i,u]=J(!1),f=a`<bdi class="name">${e}</bdi>`;if(Wr(e)&&!i&&s.text!=="null")return a`<li>
			${f} ${$l} <button class="link" aria-label="Show ${e}" onClick=${()=>u(!0)}>Show</button>
		</li>`;if(!s.members)return a`<li>${f} <${pc} value=${s} revealed=${i} /></li>`;let h=K(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?a`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:a`<li>
		<details open=${l} onToggle=${m=>r(m.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||h}</span></summary>
			${l&&a`<${Br} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function pc({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=J(!1),l=t.slice(0,gm),r=o?t:n?l:gl(l);return a`<bdi class=${e}>${r||'""'}</bdi>
		${r!==t&&a`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var hc=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Es=e=>hc.get(e)?.label??e,_l=e=>/concurrency|rate/.test(e)?`${Es(e)} limit`:Es(e),Gn=e=>hc.get(e)?.cause??(e||
"a free process");var bm={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function bl({job:{state:e,stopping:t,stopped:n}}){return t||n?a`<${We} tone="warn">${n?"Stopped":"Stopping"}<//>`:a`<${We} tone=${bm[e]}>${An[e]}<//>`}
function $c({job:{id:e,queue:t,stopped:n},onGone:o}){let s=async()=>(o(At(await De("POST",me("queues",t,"jobs",e,"rerun")))),{text:"It runs again, as a new job."}),l=n?"It starts from the beginning, a\
nd repeats what it did before it was stopped.":"It has succeeded, and will do all its work a second time. It also counts again for a batch or a chain.";return a`<${_t} verb="Run again" act=${s} ask=${[
`Run job ${e} again?`,l,"Cancel"]} />`}function wl({job:{id:e,queue:t,state:n,stopping:o},inRow:s,onGone:l}){let r=async()=>{let _=await De("POST",me("queues",t,"failed",e,"retry"));return l?.(At(_)),
{text:"Retried as a new job.",href:l?void 0:At(_)}},i=async()=>(await De("POST",me("queues",t,"jobs",e,"run")),{text:"The job is ready, and runs when a process is free."}),u=async()=>{let _=await De("\
DELETE",me("queues",t,n==="failed"?"failed":"jobs",e));return _.stopping||l?.(),{text:_.stopping?"The job was asked to stop.":"Deleted the job."}},f=s?`job ${e}`:void 0,h=s?"small":"primary",g=n==="re\
served"?"Stop":"Delete",m=n==="reserved"?"It is interrupted, and not tried again.":"This cannot be undone.";return a`${n==="failed"&&a`<${_t} verb="Retry" of=${f} style=${h} act=${r} />`}
		${n==="delayed"&&a`<${_t} verb="Run now" of=${f} style=${h} act=${i} />`}
		${n!=="completed"&&!o&&a`
			<${_t} verb=${g} of=${f} style=${s?"plain":""} act=${u}
					ask=${[`${g} job ${e}?`,m]}>
				${s?a`<${Dt} name="delete" />`:void 0}
			<//>
		`}`}function gc({job:{queue:e,id:t},take:n}){let o=me("queues",e,"jobs",t);return a`<div class="running">
		<${wm} path="${o}/stack" take=${n} />
		<${xm} path="${o}/output" />
	</div>`}function wm({path:e,take:t}){let[n,o]=J(Number(t)),[s,l]=J({request:0});kt(()=>{if(n===0)return;let m=new AbortController;return kn(e,m.signal).then(_=>l({request:n,stack:_}),_=>m.signal.aborted||
l({request:n,problem:tt(_).message})),()=>m.abort()},[e,n]);let{stack:r,problem:i}=s,u=s.request!==n,f=i??r?.unavailable,g=a`<button class="small" aria-disabled=${u} onClick=${()=>u||o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return a`<${W} title="Where it is now" aside=${g}>
		<div class="inside" aria-live="polite" aria-busy=${u}>
			${s.request===0&&a`<p class="muted">
				${u?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&a`<${ae} tone="warn">There is no stack: ${f}.<//>`}
			${r&&!f&&a`<${ym} stack=${r} />`}
		</div>
		${r&&!f&&a`<${vm} stack=${r} />`}
	<//>`}var _c=({file:e})=>e!==""&&!e.includes("/vendor/");function ym({stack:{frames:e,at:t,approximate:n}}){let o=e.find(_c)??e.find(({file:l})=>l),s=o&&a`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return a`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${Be} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function vm({stack:{frames:e,cut:t}}){return a`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>a`<li class=${_c(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&a`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&a`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var km=8;function xm({path:e}){let{data:t,problem:n}=U(e,Ee),o=t?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),s=de(null),l=de(!0);Le(()=>{l.current&&s.current?.scrollTo(0,s.current.scrollHeight)},
[o]);let r=()=>{let{scrollHeight:u=0,scrollTop:f=0,clientHeight:h=0}=s.current??{};l.current=u-f-h<km},i=t?t.unavailable&&`No output can be shown: ${t.unavailable}`:n?.message;return a`<${W} title="Output so far"><div class="inside">
		${o?a`<pre ref=${s} onScroll=${r} tabindex="0" role="group"
				aria-label="Output so far">${o}</pre>`:a`<p class="muted">${i?pe(i):t&&"It has printed nothing yet."}</p>`}
	</div><//>`}var Sm=65536;function wc({params:{queue:e="",id:t="",stack:n}}){let[o,s]=J(!1),l=U(me("queues",e,"jobs",t),o?ot*4:Ee),r=Jo(),{data:i,problem:u}=l,f=Et(()=>new Blob([i?.payload??""]).size,[i?.payload]);
if(i&&i.payload.length>Sm&&!o&&s(!0),!i||u?.status===404){let A=a`<${W}>
			<${se} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${C("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return a`<${ce} title="Job ${t}" above=${["Jobs",C("jobs")]} />
			${u?.status===404?A:a`<${re} of=${l} />`}`}let h=C("jobs",{queue:e,state:i.state}),g=[i.stopped?`Jobs of ${e}`:`${An[i.state]} in ${e}`,h],m=a`<${bl} job=${i} />`,_=f>=i.payload_bytes,y=location.hash,
S=A=>{location.hash===y&&po(A??h)};return a`<${ce} title=${i.name||`Job ${i.id}`} above=${g} badge=${m}>
			<${wl} job=${i} onGone=${S} />
			${i.state==="completed"&&_&&a`<${$c} job=${i} onGone=${S} />`}
		<//>
		${i.id!==t&&a`<${ae} tone="calm">
			Job <code>${t}</code> was retried. This is its newest job, <code>${i.id}</code>.
		<//>`}
		${i.state==="reserved"&&a`
			<${gc} key="${i.id} ${i.reserved_at}" job=${i} take=${!!n} />
		`}
		<div class="job">
			<${W} title="Time line"><${Em} job=${i} nameOf=${r} /><//>
			<div class="stack">
				<${W} title="Details"><${Tm} job=${i} /><//>
				<${Mm} job=${i} kept=${f} />
			</div>
		</div>`}function Tm({job:e}){return a`<${fn} rows=${[["Id",a`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&a`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by \
an admin"],["Name",e.name&&a`<a href=${C("name",{name:e.name})}><${un} name=${e.name} /></a>`],["Queue",a`<a href=${C("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&a`
			<a href=${C("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&a`<div class="tags"><${ec} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",Qo(e)?`${e.attempts} of ${Qo(e)}`:e.attempts],["At most once",e.at_most_once&&"ye\
s"],["Time-out",e.timeout&&Pe(e.timeout)],["Back-off",e.backoff?.map(Pe).join(", ")],["Expires",e.expires_at&&a`<${Be} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}function Mm({job:{payload:e,
payload_bytes:t},kept:n}){let[o,s]=J(!1),l=Et(()=>Cs(e),[e]),r=a`${n<t?`the first ${rn(n)} of ${rn(t)}`:rn(t)}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return a`<${W} title="Payload" aside=${r}>
		${n<t&&a`<${ae} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?a`<${hl} label="Payload">${e}<//>`:a`<div class="tree"><${Br} value=${l} /></div>`}
	<//>`}function Pm({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?a`by the job <a href=${At(e)}>${n?a`<${un} name=${n} />`:e.id}</a>`:t==="schedule"?a`by the schedule <a href=${C(
"schedule",{name:n})}>${n}</a>`:a`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var Cm=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an err\
or","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["postponed",["was postponed","calm"]],["unsettled",["ended without an ack",
"warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]);function Em({job:e,nameOf:t}){let{history:n,state:o,trail:s=[]}=e,l=n.at(-1),r=(n[0]?.attempt??1)-1,i=!!l?.reason&&
e.reason.startsWith(l.reason.slice(0,200)),u=n.map((f,h)=>{let g=n[h-1]?.ended_at??(r?void 0:e.pushed_at),m=f===l?{...f,reason:i?e.reason:f.reason,output:e.output||f.output}:f;return a`<${yc} key=${h} nameOf=${t} open=${f===
l} after=${g}
			attempt=${m} />`});return a`<ol class="timeline">
		${e.trail_omitted>0&&a`<${dn} title="${K(e.trail_omitted,"earlier job")}, not kept" />`}
		${s.map((f,h)=>a`
			<${bc} key=${f.id} job=${e} of=${f} before=${s[h-1]} />
			<${Am} of=${f} nameOf=${t} />
		`)}
		<${bc} job=${e} of=${e} before=${s.at(-1)} />
		${r>0&&a`<${dn} title="${K(r,"earlier attempt")}, not kept" />`}
		${u}
		${o==="ready"&&a`<${dn} title="Waits for ${Gn(e.waits_for)}" tone="accent" />`}
		${o==="delayed"&&a`<${dn} title="Due" at=${e.due_at} tone="accent" />`}
		${o==="reserved"&&a`
			<${dn} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
				<p class="muted">
					for ${Bt(e.reserved_at??e.pushed_at)}, in ${e.worker} on ${t(e.reserved_by)}
				</p>
			<//>
		`}
		${o==="failed"&&a`<${dn} title="Given up" at=${e.ended_at} tone="bad">
			${!i&&a`<${As} text=${e.reason} open />`}
		<//>`}
	</ol>`}function bc({job:e,of:{id:t,pushed_at:n},before:o}){let s=a`as job <code>${t}</code> `;if(t===e.original_id)return a`<${dn} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Pm} origin=${e.origin} /></p>
		<//>`;let l=!o||o.outcome==="failed"?"Retried":"Run again";return a`<${dn} title=${o?.corrected?`${l} with a corrected payload`:l} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function Am({of:e,nameOf:t}){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,l=n.at(-1)?.reason.startsWith(o);return a`${s>0&&a`<${dn} title="${K(s,"attempt")}, not kept" />`}
		${n.map((r,i)=>a`
			<${yc} key=${i} nameOf=${t} open=${!1} attempt=${r}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`)}
		${e.outcome==="failed"&&a`<${dn} title="Given up" at=${e.ended_at} tone="bad">
			${!l&&a`<${As} text=${o} />`}
		<//>`}`}function dn({title:e,at:t,tone:n="calm",children:o}){return a`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&a`<span class="muted">${Xe(xe(t))} · <${Be} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function yc({attempt:e,after:t,open:n,nameOf:o}){let s=e.outcome==="released"?Ua(e.output):void 0,{reason:l,output:r}=s?.reason?s:e,[i,u]=Cm.get(s?.reason?"error":e.outcome)??[e.outcome,"calm"],
f=t?xe(e.started_at)-xe(t):0,h=Pe(xe(e.ended_at)-xe(e.started_at)),g=e.outcome==="postponed"&&", and does not count";return a`<${dn} title="Attempt ${e.attempt} ${i}" at=${e.started_at} tone=${u}>
		<p class="muted">
			${f>=1&&`began ${xt(f)} later, `}ran ${h} in ${e.worker} on ${o(e.node)}${g}
		</p>
		<${As} text=${l} open=${n} />
		<${zr} text=${r} open=${n} />
	<//>`}function As({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return a`${n&&a`<p class="why">${n}</p>`}
		${s&&a`<details open=${t}>
			<summary>Stack trace</summary>
			<${hl} label="Stack trace">${s}<//>
		</details>`}`}function zr({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&a`<details open=${t}>
		<summary>Output</summary>
		<${hl} label="Output">${n}<//>
	</details>`}function Jn(e){let[t,n]=J(!1),o=U(e?ge("jobs/reasons",e):"",t?300:Ie);return kt(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function Qn({polled:e,filter:t,most:n=6}){let[o,s]=J(!1),
{reasons:l=[],complete:r=!0,other:i=0}=e.data??{},u=[{title:"Reason",cell:({key:h,label:g})=>a`<a class="row two-lines whole" title=${cn(g)}
					href=${C("jobs",{state:"failed",...t,reason:h})}>
				${cn(g)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:h=>a`<${Be} at=${h.newest_at} />`},{title:"Jobs",style:"number w6",cell:h=>a`<b class="bad">${D(h.count)}</b>`}],f=l.length>n&&a`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${K(l.length,"reason")}`}
	</button>`;return a`<${W} title="Failures by reason" aside=${r?f:"Still counting\u2026"}>
		${!e.data&&a`<${re} of=${e} />`}
		${e.data&&l.length===0&&r&&a`<${se} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${l.length>0&&a`
			<${Qe} label="Failures by reason" columns=${u} rows=${o?l:l.slice(0,n)}
				id=${h=>h.key} />
		`}
		${i>0&&a`<footer>And ${K(i,"job")} with rarer reasons.</footer>`}
	<//>`}var Om=["reasons","messages","names","queues"],Nm=1e3,Rm=5,vc=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function kc(e,t){for(let n of Om){let o=e[n];for(let{text:s,count:l}of t[n])
(o.has(s)||o.size<Nm)&&o.set(s,(o.get(s)??0)+l)}}function xc({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return cn(n)}function Sc({contents:e,total:t,ofGroup:n}){let o=r=>cn(r)||"No reas\
on was given",[s,l]=n?["Messages",e.messages]:["Reasons",e.reasons];return a`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${Vr} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${Vr} title="Names" shares=${e.names} total=${t}
			show=${r=>r||"No name"} />
		<${Vr} title=${s} shares=${l} total=${t} show=${o} />
	</div>`}function Vr({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((r,i)=>i[1]-r[1]).slice(0,Rm),l=s.reduce((r,[,i])=>r-i,n);return a`<h3>${e}</h3>
		<ul>
			${s.map(([r,i])=>a`<li><b>${D(i)}</b> <bdi>${o(r)}</bdi></li>`)}
			${l>0&&a`<li class="muted"><b>${D(l)}</b> <span>more</span></li>`}
		</ul>`}function Os({label:e,of:t,style:n,...o}){return nt()?a`<button class=${n} aria-label="${e} ${t}" onClick=${()=>ho(l=>a`<${Lm} ...${o} close=${l} />`)}>${e}</button>`:null}function Lm({title:e,verb:t,act:n,
children:o,close:s}){let[l,r]=J(!1),[i,u]=J("");async function f(h){if(h.preventDefault(),l)return;let g=h.target,m=Object.fromEntries([...new FormData(g)].map(([_,y])=>[_,String(y).trim()]));r(!0);try{
Lr({text:await n(m)}),g.isConnected&&s()}catch(_){let y=pe(tt(_).message);g.isConnected?u(y):Lr({text:y,bad:!0})}r(!1),zo()}return a`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&a`<div role="alert"><${ae} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${l}>${t}</button>
		</div>
	</form>`}function Ko({label:e,children:t}){return a`<label class="field"><span>${e}</span>${t}</label>`}var Dm=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Ns(){let[e,t]=J("900");return a`<${Ko} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${Dm.map(o=>a`<option value=${o}>${xt(o)}</option>`)}
		</select>
	<//>`}function yl(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Tc=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(xe(e));function Mc(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":Tc(e)?Xe(xe(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e}\
 UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var qm=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function Pc({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,l=`This node last reloaded or started on ${Xe(xe(t))}`,r=()=>ho(i=>a`<${Fm} filter=${e} close=${i} />`);return a`<div class="period">
		<div class="choice" role="group" aria-label="${yl(s)} when">
			${qm.map(([i,u])=>a`<a href=${_e({since:i,before:""})}
				title=${i==="reload"?l:void 0} aria-current=${i===n&&!o}>${u}</a>`)}
		</div>
		<button class="link" onClick=${r}>Other times…</button>
		${n==="reload"&&a`<a href=${_e({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function Ur(e=""){if(!Tc(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function Fm({filter:e,close:t}){function n(s){s.preventDefault();
let l=new FormData(s.target),r=i=>l.get(i)?new Date(String(l.get(i))).toISOString():"";t(),Vo(_e({since:r("since"),before:r("before")}))}let o=Ur(new Date().toISOString());return a`<form onSubmit=${n}>
		<h2 id="question">${yl(e.state)} when?</h2>
		<${Ko} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${Ur(e.since)} />
		<//>
		<${Ko} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${Ur(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Cc={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},Ec={...Object.fromEntries(Object.keys(Cc).map(e=>[e,null])),state:Object.keys(An),unnamed:["1","true"]};function vl(e,t){return Object.entries(Cc).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${yl(e.state)} ${o}`,value:Mc(s)};let l=An[s];return{key:n,label:o,value:{state:l,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function Gr(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var jm={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue."},Ac={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Thei\
r delay ends now."},kl={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},Hm={...kl,verb:"Stop",doing:"Stopping",done:"Stopped",effect:"They a\
re interrupted, and not tried again."},Im=new Map([["failed",[jm,kl]],["delayed",[Ac,kl]],["ready",[kl]],["reserved",[Hm]]]);function Oc({filter:e,reason:t}){return nt()?Im.get(e.state)?.map(n=>{let o=()=>ho(
s=>a`
			<${Bm} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return a`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===Ac?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Wm(e){let t={matched:0,until:"",contents:vc(),share:0,done:0,skipped:0},[n,o]=J({phase:"counting",filter:e,...t}),s=de(!1);async function l(){let u=Object.keys(e).some(h=>h!==
"queue"&&h!=="state")?1:"",f=n;try{for(let h="",g=0;h!==null&&!s.current;){let m=await kn(ge("jobs/count",{...f.filter,contents:u,cursor:h}));[h,g]=[m.next_cursor,g+m.scanned],m.contents&&kc(f.contents,
m.contents);let{since:_,before:y}=m;f={...f,filter:{...f.filter,..._&&{since:_},...y&&{before:y}},matched:f.matched+m.count,until:f.until||(m.until??""),share:g/(m.total||1)},o({...f,phase:h===null?"a\
sking":"counting"})}}catch(h){o({...f,phase:"asking",matched:0,problem:tt(h)})}}async function r(u){let f={...n,phase:"acting"},h="";try{for(;h!==null&&!s.current;){o(f);let g={...f.filter,until:f.until,
...h&&{cursor:h}},m=await De("POST",u.path,g);h=m.next_cursor,f={...f,done:f.done+m.count,skipped:f.skipped+(m.skipped??0)}}}catch(g){let m=tt(g);f={...f,done:f.done+m.count,problem:m}}o({...f,phase:"\
ended",stopped:h!==null}),zo()}let i=()=>void(s.current=!0);return Le(()=>(l(),i),[]),{progress:n,act:r,halt:i}}function Bm({deed:e,filter:t,reason:n,close:o}){let{progress:s,act:l,halt:r}=Wm(t),{phase:i,
matched:u,done:f,skipped:h,stopped:g,problem:m}=s,_=K(u,"job"),y=i==="asking"&&u>0,S={...s.filter,queue:t.queue??"all queues"},A=vl(S,xc(s.contents)||n),O=de(null);Le(()=>void(i==="acting"&&O.current?.
focus()),[i]);let v={counting:"Counting\u2026",asking:u?`${e.verb} ${_}?`:m?"The jobs could not be counted":"No job matches",acting:`${e.doing} ${_}\u2026`,ended:`${e.done} ${K(f,"job")}`}[i],P=h?", o\
r had a unique key that is taken":"",T=f<u?`The other ${K(u-f,"job")} had changed meanwhile${P}.`:"",G={counting:`${_} so far.`,asking:u?`${e.effect} Jobs that come after this count are left alone.`:"",
acting:`${K(f,"job")} so far. It goes on while this stays open.`,ended:g?`It ended before all ${_} were done.`:T}[i];return a`<h2 id="question" aria-live="polite">${v}</h2>
		<${fn} rows=${A.map(({label:N,value:ee})=>[N,a`<bdi>${ee}</bdi>`])} />
		${y&&s.contents.queues.size>0&&a`
			<${Sc} contents=${s.contents} total=${u} ofGroup=${!!t.reason} />
		`}
		<p>${G}</p>
		${i==="counting"&&a`<progress aria-label="Counted" value=${s.share}></progress>`}
		${i==="acting"&&a`<progress aria-label=${e.done} value=${(f+h)/u}></progress>`}
		${m&&a`<${ae} tone="bad">${pe(m.message)}<//>`}
		<div class="actions">
			<button ref=${O} onClick=${i==="acting"?r:o}>
				${i==="acting"?"Stop here":y||i==="counting"?"Cancel":"Close"}
			</button>
			${y&&a`<button class=${e.danger?"danger":"primary"} onClick=${()=>l(e)}>
				${e.verb} ${_}
			</button>`}
		</div>`}var Nc=6,Jr=100;function Rc({queue:{queue:e,groups:t,limits:n}}){let[o,s]=J(!1),l=ge(me("queues",e,"groups"),{limit:o?Jr:Nc}),r=U(t>0?l:"",Ie),{groups:i=[],total:u=0}=r.data??{},f=de(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let h=u>Nc&&a`<span>${K(u,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":u>Jr?`Show ${D(Jr)}`:"Show all"}
		</button>`;return a`<${W} title="Largest groups" aside=${h}>
		${t>0&&!r.data?a`<${re} of=${r} />`:i.length===0&&a`<${se} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&a`<${zm} queue=${e} groups=${i} />`}
	<//>`}function zm({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:l})=>a`<div class="with-badge">
					<a class="row" href=${C("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${xt(xe(s)-an())}`:_l(l)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>a`<${On} n=${s} label="ready in ${o}"
				href=${C("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Running",style:"number w6 small",cell:({group:o,reserved:s})=>a`<${On} n=${s} label="running in ${o}"
				href=${C("jobs",{queue:e,group:o,state:"reserved"})} />`},nt()&&{title:"Actions",style:"buttons w7",cell:o=>a`<${Qr} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return a`<${Qe} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function Qr({queue:e,group:t,held:n,style:o}){let s=async()=>(await De("POST",me("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?a`<${_t} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
a`<${Os} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async r=>(await De("POST",me("queues",e,"pause"),{group:t,for:Number(r.for)}),`The group ${t} is held for ${xt(Number(r.for))}\
.`)}
			title=${a`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Ns} />
	<//>`}var Vm="uplot",Um="u-hz",Gm="u-vt",Jm="u-title",Qm="u-wrap",Km="u-under",Ym="u-over",Zm="u-axis",yo="u-off",Xm="u-select",ep="u-cursor-x",tp="u-cursor-y",np="u-cursor-pt",op="u-legend",sp="u-live",lp="\
u-inline",rp="u-series",ip="u-marker",Lc="u-label",ap="u-value",Ls="width",Ds="height";var Dc="bottom",Yo="left",Kr="right",mi="#000",qc=mi+"0",Yr="mousemove",Fc="mousedown",Zr="mouseup",jc="mouseenter",Hc="mouseleave",Ic="dblclick",cp="resize",up="scroll",Wc="change",Pl="dppxchange",pi="\
--",ss=typeof window<"u",oi=ss?document:null,Xo=ss?window:null,fp=ss?navigator:null,ve,xl;function si(){let e=devicePixelRatio;ve!=e&&(ve=e,xl&&ri(Wc,xl,si),xl=matchMedia(`(min-resolution: ${ve-.001}d\
ppx) and (max-resolution: ${ve+.001}dppx)`),vo(Wc,xl,si),Xo.dispatchEvent(new CustomEvent(Pl)))}function zt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function li(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function ze(e,t,n){e.style[t]=n+"px"}function mn(e,t,n,o){let s=oi.createElement(e);return t!=null&&zt(s,t),n?.insertBefore(s,o),s}function Xt(e,t){return mn("div",e,t)}var Bc=new WeakMap;
function xn(e,t,n,o,s){let l="translate("+t+"px,"+n+"px)",r=Bc.get(e);l!=r&&(e.style.transform=l,Bc.set(e,l),t<0||n<0||t>o||n>s?zt(e,yo):li(e,yo))}var zc=new WeakMap;function Vc(e,t,n){let o=t+n,s=zc.
get(e);o!=s&&(zc.set(e,o),e.style.background=t,e.style.borderColor=n)}var Uc=new WeakMap;function Gc(e,t,n,o){let s=t+""+n,l=Uc.get(e);s!=l&&(Uc.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var hi={passive:!0},dp={...hi,capture:!0};function vo(e,t,n,o){t.addEventListener(e,n,o?dp:hi)}function ri(e,t,n,o){t.removeEventListener(e,n,
hi)}ss&&si();function pn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let l=o<=2147483647;for(;o-n>1;)s=l?n+o>>1:Vt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function yu(e){return(n,o,s)=>{let l=-1,r=-1;
for(let i=o;i<=s;i++)if(e(n[i])){l=i;break}for(let i=s;i>=o;i--)if(e(n[i])){r=i;break}return[l,r]}}var vu=e=>e!=null,ku=e=>e!=null&&e>0,Al=yu(vu),mp=yu(ku);function pp(e,t,n,o=0,s=!1){let l=s?mp:Al,r=s?
ku:vu;[t,n]=l(e,t,n);let i=e[t],u=e[t];if(t>-1)if(o==1)i=e[t],u=e[n];else if(o==-1)i=e[n],u=e[t];else for(let f=t;f<=n;f++){let h=e[f];r(h)&&(h<i?i=h:h>u&&(u=h))}return[i??Ae,u??-Ae]}function Ol(e,t,n,o){
let s=Kc(e),l=Kc(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let r=n==10?Nn:xu,i=s==1?Vt:en,u=l==1?en:Vt,f=i(r(ut(e))),h=u(r(ut(t))),g=es(n,f),m=es(n,h);return n==10&&(f<0&&(g=Oe(g,-f)),h<0&&(m=Oe(m,-h))),
o||n==2?(e=g*s,t=m*l):(e=Pu(e,g),t=Nl(t,m)),[e,t]}function $i(e,t,n,o){let s=Ol(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var gi=.1,Jc={mode:3,pad:gi},Fs={pad:0,soft:null,mode:0},hp={min:Fs,max:Fs};
function Cl(e,t,n,o){return Rl(n)?Qc(e,t,n):(Fs.pad=n,Fs.soft=o?0:null,Fs.mode=o?3:0,Qc(e,t,hp))}function we(e,t){return e??t}function $p(e,t,n){for(t=we(t,0),n=we(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Qc(e,t,n){let o=n.min,s=n.max,l=we(o.pad,0),r=we(s.pad,0),i=we(o.hard,-Ae),u=we(s.hard,Ae),f=we(o.soft,Ae),h=we(s.soft,-Ae),g=we(o.mode,0),m=we(s.mode,0),_=t-e,y=Nn(_),S=Ot(ut(e),
ut(t)),A=Nn(S),O=ut(A-y);(_<1e-24||O>10)&&(_=0,(e==0||t==0)&&(_=1e-24,g==2&&f!=Ae&&(l=0),m==2&&h!=-Ae&&(r=0)));let v=_||S||1e3,P=Nn(v),T=es(10,Vt(P)),G=v*(_==0?e==0?.1:1:l),N=Oe(Pu(e-G,T/10),24),ee=e>=
f&&(g==1||g==3&&N<=f||g==2&&N>=f)?f:Ae,Y=Ot(i,N<ee&&e>=ee?ee:hn(ee,N)),ne=v*(_==0?t==0?.1:1:r),z=Oe(Nl(t+ne,T/10),24),E=t<=h&&(m==1||m==3&&z>=h||m==2&&z<=h)?h:-Ae,oe=hn(u,z>E&&t<=E?E:Ot(E,z));return Y==
oe&&Y==0&&(oe=100),[Y,oe]}var gp=new Intl.NumberFormat(ss?fp.language:"en-US"),_i=e=>gp.format(e),Ut=Math,Ml=Ut.PI,ut=Ut.abs,Vt=Ut.floor,ct=Ut.round,en=Ut.ceil,hn=Ut.min,Ot=Ut.max,es=Ut.pow,Kc=Ut.sign,
Nn=Ut.log10,xu=Ut.log2,_p=(e,t=1)=>Ut.sinh(e)*t,Xr=(e,t=1)=>Ut.asinh(e/t),Ae=1/0;function Yc(e){return(Nn((e^e>>31)-(e>>31))|0)+1}function ii(e,t,n){return hn(Ot(e,t),n)}function Su(e){return typeof e==
"function"}function ue(e){return Su(e)?e:()=>e}var bp=()=>{},Tu=e=>e,Mu=(e,t)=>t,wp=e=>null,Zc=e=>!0,Xc=(e,t)=>e==t,yp=/\.\d*?(?=9{6,}|0{6,})/gm,ko=e=>{if(Eu(e)||Yn.has(e))return e;let t=`${e}`,n=t.match(
yp);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,l]=t.split("e");return+`${ko(s)}e${l}`}return Oe(e,o)};function bo(e,t){return ko(Oe(ko(e/t))*t)}function Nl(e,t){return ko(en(
ko(e/t))*t)}function Pu(e,t){return ko(Vt(ko(e/t))*t)}function Oe(e,t=0){if(Eu(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return ct(o)/n}var Yn=new Map;function Cu(e){return((""+e).split(".")[1]||
"").length}function Hs(e,t,n,o){let s=[],l=o.map(Cu);for(let r=t;r<n;r++){let i=ut(r),u=Oe(es(e,r),i);for(let f=0;f<o.length;f++){let h=e==10?+`${o[f]}e${r}`:o[f]*u,g=(r>=0?0:i)+(r>=l[f]?0:l[f]),m=e==
10?h:Oe(h,g);s.push(m),Yn.set(m,g)}}return s}var js={},bi=[],ts=[null,null],Kn=Array.isArray,Eu=Number.isInteger,vp=e=>e===void 0;function eu(e){return typeof e=="string"}function Rl(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function kp(e){return e!=null&&typeof e=="object"}var xp=Object.getPrototypeOf(Uint8Array),Au="__proto__";function ns(e,t=Rl){let n;if(Kn(e)){let o=e.
find(s=>s!=null);if(Kn(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ns(e[s],t)}else n=e.slice()}else if(e instanceof xp)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Au&&(n[o]=ns(e[o],
t))}else n=e;return n}function lt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Au&&(Rl(e[s])?lt(e[s],ns(o[s])):e[s]=ns(o[s]))}return e}var Sp=0,Tp=1,Mp=2;function Pp(e,t,n){
for(let o=0,s,l=-1;o<t.length;o++){let r=t[o];if(r>l){for(s=r-1;s>=0&&e[s]==null;)e[s--]=null;for(s=r+1;s<n&&e[s]==null;)e[l=s++]=null}}}function Cp(e,t){if(Op(e)){let r=e[0].slice();for(let i=1;i<e.length;i++)
r.push(...e[i].slice(1));return Np(r[0])||(r=Ap(r)),r}let n=new Set;for(let r=0;r<e.length;r++){let u=e[r][0],f=u.length;for(let h=0;h<f;h++)n.add(u[h])}let o=[Array.from(n).sort((r,i)=>r-i)],s=o[0].length,
l=new Map;for(let r=0;r<s;r++)l.set(o[0][r],r);for(let r=0;r<e.length;r++){let i=e[r],u=i[0];for(let f=1;f<i.length;f++){let h=i[f],g=Array(s).fill(void 0),m=t?t[r][f]:Tp,_=[];for(let y=0;y<h.length;y++){
let S=h[y],A=l.get(u[y]);S===null?m!=Sp&&(g[A]=S,m==Mp&&_.push(A)):g[A]=S}Pp(g,_,s),o.push(g)}}return o}var Ep=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Ap(e){let t=e[0],
n=t.length,o=Array(n);for(let l=0;l<o.length;l++)o[l]=l;o.sort((l,r)=>t[l]-t[r]);let s=[];for(let l=0;l<e.length;l++){let r=e[l],i=Array(n);for(let u=0;u<n;u++)i[u]=r[o[u]];s.push(i)}return s}function Op(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let l=0;l<n;l++)if(s[l]!=t[l])return!1}}return!0}function Np(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let l=Ot(1,Vt((s-o+1)/t));for(let r=e[o],i=o+l;i<=s;i+=l){let u=e[i];if(u!=null){if(u<=r)return!1;r=u}}return!0}var Ou=[
"January","February","March","April","May","June","July","August","September","October","November","December"],Nu=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Ru(e){
return e.slice(0,3)}var Rp=Nu.map(Ru),Lp=Ou.map(Ru),Dp={MMMM:Ou,MMM:Lp,WWWW:Nu,WWW:Rp};function Rs(e){return(e<10?"0":"")+e}function qp(e){return(e<10?"00":e<100?"0":"")+e}var Fp={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Rs(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Rs(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Rs(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>Rs(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Rs(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>qp(e.getMilliseconds())};function wi(e,t){t=t||Dp;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Fp[s[1]]:s[0]);return l=>{let r="";for(let i=0;i<n.length;i++)r+=typeof n[i]=="string"?n[i]:n[i](l,t);return r}}var jp=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Hp(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==jp?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var Lu=e=>e%1==0,El=[1,2,2.5,5],Ip=Hs(10,-32,0,El),Du=Hs(10,0,32,El),Wp=Du.filter(Lu),wo=Ip.concat(Du),yi=`
`,qu="{YYYY}",tu=yi+qu,Fu="{M}/{D}",qs=yi+Fu,Sl=qs+"/{YY}",ju="{aa}",Bp="{h}:{mm}",Zo=Bp+ju,nu=yi+Zo,ou=":{ss}",Se=null;function Hu(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,l=s*30,r=s*365,u=(e==1?Hs(10,0,3,
El).filter(Lu):Hs(10,-3,0,El)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,l,l*2,l*3,l*4,l*6,r,r*2,r*5,r*10,r*25,r*50,r*100]),
f=[[r,qu,Se,Se,Se,Se,Se,Se,1],[s*28,"{MMM}",tu,Se,Se,Se,Se,Se,1],[s,Fu,tu,Se,Se,Se,Se,Se,1],[o,"{h}"+ju,Sl,Se,qs,Se,Se,Se,1],[n,Zo,Sl,Se,qs,Se,Se,Se,1],[t,ou,Sl+" "+Zo,Se,qs+" "+Zo,Se,nu,Se,1],[e,ou+"\
.{fff}",Sl+" "+Zo,Se,qs+" "+Zo,Se,nu,Se,1]];function h(g){return(m,_,y,S,A,O)=>{let v=[],P=A>=r,T=A>=l&&A<r,G=g(y),N=Oe(G*e,3),ee=ei(G.getFullYear(),P?0:G.getMonth(),T||P?1:G.getDate()),Y=Oe(ee*e,3);if(T||
P){let ne=T?A/l:0,z=P?A/r:0,E=N==Y?N:Oe(ei(ee.getFullYear()+z,ee.getMonth()+ne,1)*e,3),oe=new Date(ct(E/e)),j=oe.getFullYear(),Z=oe.getMonth();for(let V=0;E<=S;V++){let fe=ei(j+z*V,Z+ne*V,1),B=fe-g(Oe(
fe*e,3));E=Oe((+fe+B)*e,3),E<=S&&v.push(E)}}else{let ne=A>=s?s:A,z=Vt(y)-Vt(N),E=Y+z+Nl(N-Y,ne);v.push(E);let oe=g(E),j=oe.getHours()+oe.getMinutes()/n+oe.getSeconds()/o,Z=A/o,V=m.axes[_]._space,fe=O/
V;for(;E=Oe(E+A,e==1?0:3),!(E>S);)if(Z>1){let B=Vt(Oe(j+Z,6))%24,he=g(E).getHours()-B;he>1&&(he=-1),E-=he*o,j=(j+Z)%24;let Te=v[v.length-1];Oe((E-Te)/A,3)*fe>=.7&&v.push(E)}else v.push(E)}return v}}return[
u,f,h]}var[zp,Vp,Up]=Hu(1),[Gp,Jp,Qp]=Hu(.001);Hs(2,-53,53,[1]);function su(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function lu(e,t){return(n,o,s,l,r)=>{let i=t.
find(y=>r>=y[0])||t[t.length-1],u,f,h,g,m,_;return o.map(y=>{let S=e(y),A=S.getFullYear(),O=S.getMonth(),v=S.getDate(),P=S.getHours(),T=S.getMinutes(),G=S.getSeconds(),N=A!=u&&i[2]||O!=f&&i[3]||v!=h&&
i[4]||P!=g&&i[5]||T!=m&&i[6]||G!=_&&i[7]||i[1];return u=A,f=O,h=v,g=P,m=T,_=G,N(S)})}}function Kp(e,t){let n=wi(t);return(o,s,l,r,i)=>s.map(u=>n(e(u)))}function ei(e,t,n){return new Date(e,t,n)}function ru(e,t){
return t(e)}var Yp="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function iu(e,t){return(n,o,s,l)=>l==null?pi:t(e(o))}function Zp(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function Xp(e,t){return e.series[t].fill(e,t)}var eh={show:!0,live:!0,isolate:!1,mount:bp,markers:{show:!0,width:2,stroke:Zp,fill:Xp,dash:"solid"},idx:null,idxs:null,values:[]};function th(e,t){
let n=e.cursor.points,o=Xt(),s=n.size(e,t);ze(o,Ls,s),ze(o,Ds,s);let l=s/-2;ze(o,"marginLeft",l),ze(o,"marginTop",l);let r=n.width(e,t,s);return r&&ze(o,"borderWidth",r),o}function nh(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function oh(e,t){let n=e.series[t].points;return n._stroke||n._fill}function sh(e,t){return e.series[t].points.size}var ti=[0,0];function lh(e,t,n){return ti[0]=t,ti[1]=
n,ti}function Tl(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function ni(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var rh={show:!0,x:!0,y:!0,lock:!1,move:lh,points:{one:!1,show:th,
size:sh,width:0,stroke:oh,fill:nh},bind:{mousedown:Tl,mouseup:Tl,click:Tl,dblclick:Tl,mousemove:ni,mouseleave:ni,mouseenter:ni},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Iu={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},vi=lt({},Iu,{filter:Mu}),Wu=lt({},vi,{size:10}),Bu=lt({},Iu,{show:!1}),ki='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',zu="bold "+ki,Vu=1.5,au={show:!0,scale:"x",stroke:mi,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:zu,
side:2,grid:vi,ticks:Wu,border:Bu,font:ki,lineGap:Vu,rotate:0},ih="Value",ah="Time",cu={show:!0,scale:"x",auto:!1,sorted:1,min:Ae,max:-Ae,idxs:[]};function ch(e,t,n,o,s){return t.map(l=>l==null?"":_i(
l))}function uh(e,t,n,o,s,l,r){let i=[],u=Yn.get(s)||0;n=r?n:Oe(Nl(n,s),u);for(let f=n;f<=o;f=Oe(f+s,u))i.push(Object.is(f,-0)?0:f);return i}function ai(e,t,n,o,s,l,r){let i=[],u=e.scales[e.axes[t].scale].
log,f=u==10?Nn:xu,h=Vt(f(n));s=es(u,h),u==10&&(s=wo[pn(s,wo)]);let g=n,m=s*u;u==10&&(m=wo[pn(m,wo)]);do i.push(g),g=g+s,u==10&&!Yn.has(g)&&(g=Oe(g,Yn.get(s))),g>=m&&(s=g,m=s*u,u==10&&(m=wo[pn(m,wo)]));while(g<=
o);return i}function fh(e,t,n,o,s,l,r){let u=e.scales[e.axes[t].scale].asinh,f=o>u?ai(e,t,Ot(u,n),o,s):[u],h=o>=0&&n<=0?[0]:[];return(n<-u?ai(e,t,Ot(u,-o),-n,s):[u]).reverse().map(m=>-m).concat(h,f)}var Uu=/./,
dh=/[12357]/,mh=/[125]/,uu=/1/,ci=(e,t,n,o)=>e.map((s,l)=>t==4&&s==0||l%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function ph(e,t,n,o,s){let l=e.axes[n],r=l.scale,i=e.scales[r],u=e.valToPos,f=l.
_space,h=u(10,r),g=u(9,r)-h>=f?Uu:u(7,r)-h>=f?dh:u(5,r)-h>=f?mh:uu;if(g==uu){let m=ut(u(1,r)-h);if(m<f)return ci(t.slice().reverse(),i.distr,g,en(f/m)).reverse()}return ci(t,i.distr,g,1)}function hh(e,t,n,o,s){
let l=e.axes[n],r=l.scale,i=l._space,u=e.valToPos,f=ut(u(1,r)-u(2,r));return f<i?ci(t.slice().reverse(),3,Uu,en(i/f)).reverse():t}function $h(e,t,n,o){return o==null?pi:t==null?"":_i(t)}var fu={show:!0,
scale:"y",stroke:mi,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:zu,side:3,grid:vi,ticks:Wu,border:Bu,font:ki,lineGap:Vu,rotate:0};function gh(e,t){let n=3+(e||1)*2;return Oe(n*t,
3)}function _h(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],l=e.valToPos(s[o[0]],n,!0),r=e.valToPos(s[o[1]],n,!0),i=ut(r-l),u=e.series[t],f=i/(u.points.space*ve);return o[1]-o[0]<=f}var du={scale:null,
auto:!0,sorted:0,min:Ae,max:-Ae},Gu=(e,t,n,o,s)=>s,mu={show:!0,auto:!0,sorted:0,gaps:Gu,alpha:1,facets:[lt({},du,{scale:"x"}),lt({},du,{scale:"y"})]},pu={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Gu,alpha:1,points:{show:_h,filter:null},values:null,min:Ae,max:-Ae,idxs:[],path:null,clip:null};function bh(e,t,n,o,s){return n/10}var Ju={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},wh=lt({},Ju,{time:!1,ori:1}),hu={};function Qu(e,t){let n=hu[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,l,r,i,u,f){for(let h=0;h<
n.plots.length;h++)n.plots[h]!=s&&n.plots[h].pub(o,s,l,r,i,u,f)}},e!=null&&(hu[e]=n)),n}var os=1,ui=2;function xo(e,t,n){let o=e.mode,s=e.series[t],l=o==2?e._data[t]:e._data,r=e.scales,i=e.bbox,u=l[0],
f=o==2?l[1]:l[t],h=o==2?r[s.facets[0].scale]:r[e.series[0].scale],g=o==2?r[s.facets[1].scale]:r[s.scale],m=i.left,_=i.top,y=i.width,S=i.height,A=e.valToPosH,O=e.valToPosV;return h.ori==0?n(s,u,f,h,g,A,
O,m,_,y,S,Dl,ls,Fl,Yu,Xu):n(s,u,f,h,g,O,A,_,m,S,y,ql,rs,Ti,Zu,ef)}function xi(e,t){let n=0,o=0,s=we(e.bands,bi);for(let l=0;l<s.length;l++){let r=s[l];r.series[0]==t?n=r.dir:r.series[1]==t&&(r.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function yh(e,t,n,o,s){let l=e.mode,r=e.series[t],i=l==2?r.facets[1].scale:r.scale,u=e.scales[i];return s==-1?u.min:s==1?u.max:u.distr==3?u.dir==1?u.min:u.
max:0}function Rn(e,t,n,o,s,l){return xo(e,t,(r,i,u,f,h,g,m,_,y,S,A)=>{let O=r.pxRound,v=f.dir*(f.ori==0?1:-1),P=f.ori==0?ls:rs,T,G;v==1?(T=n,G=o):(T=o,G=n);let N=O(g(i[T],f,S,_)),ee=O(m(u[T],h,A,y)),
Y=O(g(i[G],f,S,_)),ne=O(m(l==1?h.max:h.min,h,A,y)),z=new Path2D(s);return P(z,Y,ne),P(z,N,ne),P(z,N,ee),z})}function Ll(e,t,n,o,s,l){let r=null;if(e.length>0){r=new Path2D;let i=t==0?Fl:Ti,u=n;for(let g=0;g<
e.length;g++){let m=e[g];if(m[1]>m[0]){let _=m[0]-u;_>0&&i(r,u,o,_,o+l),u=m[1]}}let f=n+s-u,h=10;f>0&&i(r,u,o-h/2,f,o+l+h)}return r}function vh(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function Si(e,t,n,o,s,l,r){let i=[],u=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let g=f,m=f;if(s==1)for(;++f<=o&&t[f]===null;)m=f;else for(;--f>=n&&t[f]===null;)m=f;let _=l(e[g]),y=m==
g?_:l(e[m]),S=g-s;_=r<=0&&S>=0&&S<u?l(e[S]):_;let O=m+s;y=r>=0&&O>=0&&O<u?l(e[O]):y,y>=_&&i.push([_,y])}return i}function $u(e){return e==0?Tu:e==1?ct:t=>bo(t,e)}function Ku(e){let t=e==0?Dl:ql,n=e==0?
(s,l,r,i,u,f)=>{s.arcTo(l,r,i,u,f)}:(s,l,r,i,u,f)=>{s.arcTo(r,l,u,i,f)},o=e==0?(s,l,r,i,u)=>{s.rect(l,r,i,u)}:(s,l,r,i,u)=>{s.rect(r,l,u,i)};return(s,l,r,i,u,f=0,h=0)=>{f==0&&h==0?o(s,l,r,i,u):(f=hn(f,
i/2,u/2),h=hn(h,i/2,u/2),t(s,l+f,r),n(s,l+i,r,l+i,r+u,f),n(s,l+i,r+u,l,r+u,h),n(s,l,r+u,l,r,h),n(s,l,r,l+i,r,f),s.closePath())}}var Dl=(e,t,n)=>{e.moveTo(t,n)},ql=(e,t,n)=>{e.moveTo(n,t)},ls=(e,t,n)=>{
e.lineTo(t,n)},rs=(e,t,n)=>{e.lineTo(n,t)},Fl=Ku(0),Ti=Ku(1),Yu=(e,t,n,o,s,l)=>{e.arc(t,n,o,s,l)},Zu=(e,t,n,o,s,l)=>{e.arc(n,t,o,s,l)},Xu=(e,t,n,o,s,l,r)=>{e.bezierCurveTo(t,n,o,s,l,r)},ef=(e,t,n,o,s,l,r)=>{
e.bezierCurveTo(n,t,s,o,r,l)};function tf(e){return(t,n,o,s,l)=>xo(t,n,(r,i,u,f,h,g,m,_,y,S,A)=>{let{pxRound:O,points:v}=r,P,T;f.ori==0?(P=Dl,T=Yu):(P=ql,T=Zu);let G=Oe(v.width*ve,3),N=(v.size-v.width)/
2*ve,ee=Oe(N*2,3),Y=new Path2D,ne=new Path2D,{left:z,top:E,width:oe,height:j}=t.bbox;Fl(ne,z-ee,E-ee,oe+ee*2,j+ee*2);let Z=V=>{if(u[V]!=null){let fe=O(g(i[V],f,S,_)),B=O(m(u[V],h,A,y));P(Y,fe+N,B),T(Y,
fe,B,N,0,Ml*2)}};if(l)l.forEach(Z);else for(let V=o;V<=s;V++)Z(V);return{stroke:G>0?Y:null,fill:Y,clip:ne,flags:os|ui}})}function nf(e){return(t,n,o,s,l,r)=>{o!=s&&(l!=o&&r!=o&&e(t,n,o),l!=s&&r!=s&&e(
t,n,s),e(t,n,r))}}var kh=nf(ls),xh=nf(rs);function of(e){let t=we(e?.alignGaps,0);return(n,o,s,l)=>xo(n,o,(r,i,u,f,h,g,m,_,y,S,A)=>{[s,l]=Al(u,s,l);let O=r.pxRound,v=j=>O(g(j,f,S,_)),P=j=>O(m(j,h,A,y)),
T,G;f.ori==0?(T=ls,G=kh):(T=rs,G=xh);let N=f.dir*(f.ori==0?1:-1),ee={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:os},Y=ee.stroke,ne=!1;if(l-s>=S*4){let j=H=>n.posToVal(H,f.key,!0),
Z=null,V=null,fe,B,Nt,Ve=v(i[N==1?s:l]),he=v(i[s]),Te=v(i[l]),le=j(N==1?he+1:Te-1);for(let H=N==1?s:l;H>=s&&H<=l;H+=N){let rt=i[H],Ue=(N==1?rt<le:rt>le)?Ve:v(rt),ke=u[H];Ue==Ve?ke!=null?(B=ke,Z==null?
(T(Y,Ue,P(B)),fe=Z=V=B):B<Z?Z=B:B>V&&(V=B)):ke===null&&(ne=!0):(Z!=null&&G(Y,Ve,P(Z),P(V),P(fe),P(B)),ke!=null?(B=ke,T(Y,Ue,P(B)),Z=V=fe=B):(Z=V=null,ke===null&&(ne=!0)),Ve=Ue,le=j(Ve+N))}Z!=null&&Z!=
V&&Nt!=Ve&&G(Y,Ve,P(Z),P(V),P(fe),P(B))}else for(let j=N==1?s:l;j>=s&&j<=l;j+=N){let Z=u[j];Z===null?ne=!0:Z!=null&&T(Y,v(i[j]),P(Z))}let[E,oe]=xi(n,o);if(r.fill!=null||E!=0){let j=ee.fill=new Path2D(
Y),Z=r.fillTo(n,o,r.min,r.max,E),V=P(Z),fe=v(i[s]),B=v(i[l]);N==-1&&([B,fe]=[fe,B]),T(j,B,V),T(j,fe,V)}if(!r.spanGaps){let j=[];ne&&j.push(...Si(i,u,s,l,N,v,t)),ee.gaps=j=r.gaps(n,o,s,l,j),ee.clip=Ll(
j,f.ori,_,y,S,A)}return oe!=0&&(ee.band=oe==2?[Rn(n,o,s,l,Y,-1),Rn(n,o,s,l,Y,1)]:Rn(n,o,s,l,Y,oe)),ee})}function Sh(e){let t=we(e.align,1),n=we(e.ascDesc,!1),o=we(e.alignGaps,0),s=we(e.extend,!1);return(l,r,i,u)=>xo(
l,r,(f,h,g,m,_,y,S,A,O,v,P)=>{[i,u]=Al(g,i,u);let T=f.pxRound,{left:G,width:N}=l.bbox,ee=he=>T(y(he,m,v,A)),Y=he=>T(S(he,_,P,O)),ne=m.ori==0?ls:rs,z={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,
flags:os},E=z.stroke,oe=m.dir*(m.ori==0?1:-1),j=Y(g[oe==1?i:u]),Z=ee(h[oe==1?i:u]),V=Z,fe=Z;s&&t==-1&&(fe=G,ne(E,fe,j)),ne(E,Z,j);for(let he=oe==1?i:u;he>=i&&he<=u;he+=oe){let Te=g[he];if(Te==null)continue;
let le=ee(h[he]),H=Y(Te);t==1?ne(E,le,j):ne(E,V,H),ne(E,le,H),j=H,V=le}let B=V;s&&t==1&&(B=G+N,ne(E,B,j));let[Nt,Ve]=xi(l,r);if(f.fill!=null||Nt!=0){let he=z.fill=new Path2D(E),Te=f.fillTo(l,r,f.min,f.
max,Nt),le=Y(Te);ne(he,B,le),ne(he,fe,le)}if(!f.spanGaps){let he=[];he.push(...Si(h,g,i,u,oe,ee,o));let Te=f.width*ve/2,le=n||t==1?Te:-Te,H=n||t==-1?-Te:Te;he.forEach(rt=>{rt[0]+=le,rt[1]+=H}),z.gaps=
he=f.gaps(l,r,i,u,he),z.clip=Ll(he,m.ori,A,O,v,P)}return Ve!=0&&(z.band=Ve==2?[Rn(l,r,i,u,E,-1),Rn(l,r,i,u,E,1)]:Rn(l,r,i,u,E,Ve)),z})}function gu(e,t,n,o,s,l,r=Ae){if(e.length>1){let i=null;for(let u=0,
f=1/0;u<e.length;u++)if(t[u]!==void 0){if(i!=null){let h=ut(e[u]-e[i]);h<f&&(f=h,r=ut(n(e[u],o,s,l)-n(e[i],o,s,l)))}i=u}}return r}function Th(e){e=e||js;let t=we(e.size,[.6,Ae,1]),n=e.align||0,o=e.gap||
0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let l=ue(s),r=1-t[0],i=we(t[1],Ae),u=we(t[2],1),f=we(e.disp,js),h=we(e.each,_=>{}),{fill:g,stroke:m}=f;return(_,y,S,A)=>xo(_,y,(O,v,P,T,G,N,ee,Y,ne,z,E)=>{
let oe=O.pxRound,j=n,Z=o*ve,V=i*ve,fe=u*ve,B,Nt;T.ori==0?[B,Nt]=l(_,y):[Nt,B]=l(_,y);let Ve=T.dir*(T.ori==0?1:-1),he=T.ori==0?Fl:Ti,Te=T.ori==0?h:(q,Ne,it,Po,to,gn,no)=>{h(q,Ne,it,to,Po,no,gn)},le=we(
_.bands,bi).find(q=>q.series[0]==y),H=le!=null?le.dir:0,rt=O.fillTo(_,y,O.min,O.max,H),St=oe(ee(rt,G,E,ne)),Ue,ke,tn,Ft=z,Ke=oe(O.width*ve),$n=!1,Tn=null,Gt=null,qn=null,So=null;g!=null&&(Ke==0||m!=null)&&
($n=!0,Tn=g.values(_,y,S,A),Gt=new Map,new Set(Tn).forEach(q=>{q!=null&&Gt.set(q,new Path2D)}),Ke>0&&(qn=m.values(_,y,S,A),So=new Map,new Set(qn).forEach(q=>{q!=null&&So.set(q,new Path2D)})));let{x0:To,
size:ms}=f;if(To!=null&&ms!=null){j=1,v=To.values(_,y,S,A),To.unit==2&&(v=v.map(it=>_.posToVal(Y+it*z,T.key,!0)));let q=ms.values(_,y,S,A);ms.unit==2?ke=q[0]*z:ke=N(q[0],T,z,Y)-N(0,T,z,Y),Ft=gu(v,P,N,
T,z,Y,Ft),tn=Ft-ke+Z}else Ft=gu(v,P,N,T,z,Y,Ft),tn=Ft*r+Z,ke=Ft-tn;tn<1&&(tn=0),Ke>=ke/2&&(Ke=0),tn<5&&(oe=Tu);let Is=tn>0,Xn=Ft-tn-(Is?Ke:0);ke=oe(ii(Xn,fe,V)),Ue=(j==0?ke/2:j==Ve?0:ke)-j*Ve*((j==0?Z/
2:0)+(Is?Ke/2:0));let Tt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Mo=$n?null:new Path2D,Mn=null;if(le!=null)Mn=_.data[le.series[1]];else{let{y0:q,y1:Ne}=f;q!=null&&Ne!=null&&(P=Ne.
values(_,y,S,A),Mn=q.values(_,y,S,A))}let eo=B*ke,te=Nt*ke;for(let q=Ve==1?S:A;q>=S&&q<=A;q+=Ve){let Ne=P[q];if(Ne==null)continue;if(Mn!=null){let Rt=Mn[q]??0;if(Ne-Rt==0)continue;St=ee(Rt,G,E,ne)}let it=T.
distr!=2||f!=null?v[q]:q,Po=N(it,T,z,Y),to=ee(we(Ne,rt),G,E,ne),gn=oe(Po-Ue),no=oe(Ot(to,St)),jt=oe(hn(to,St)),Jt=no-jt;if(Ne!=null){let Rt=Ne<0?te:eo,nn=Ne<0?eo:te;$n?(Ke>0&&qn[q]!=null&&he(So.get(qn[q]),
gn,jt+Vt(Ke/2),ke,Ot(0,Jt-Ke),Rt,nn),Tn[q]!=null&&he(Gt.get(Tn[q]),gn,jt+Vt(Ke/2),ke,Ot(0,Jt-Ke),Rt,nn)):he(Mo,gn,jt+Vt(Ke/2),ke,Ot(0,Jt-Ke),Rt,nn),Te(_,y,q,gn-Ke/2,jt,ke+Ke,Jt)}}return Ke>0?Tt.stroke=
$n?So:Mo:$n||(Tt._fill=O.width==0?O._fill:O._stroke??O._fill,Tt.width=0),Tt.fill=$n?Gt:Mo,Tt})}function Mh(e,t){let n=we(t?.alignGaps,0);return(o,s,l,r)=>xo(o,s,(i,u,f,h,g,m,_,y,S,A,O)=>{[l,r]=Al(f,l,
r);let v=i.pxRound,P=B=>v(m(B,h,A,y)),T=B=>v(_(B,g,O,S)),G,N,ee;h.ori==0?(G=Dl,ee=ls,N=Xu):(G=ql,ee=rs,N=ef);let Y=h.dir*(h.ori==0?1:-1),ne=P(u[Y==1?l:r]),z=ne,E=[],oe=[];for(let B=Y==1?l:r;B>=l&&B<=r;B+=
Y)if(f[B]!=null){let Ve=u[B],he=P(Ve);E.push(z=he),oe.push(T(f[B]))}let j={stroke:e(E,oe,G,ee,N,v),fill:null,clip:null,band:null,gaps:null,flags:os},Z=j.stroke,[V,fe]=xi(o,s);if(i.fill!=null||V!=0){let B=j.
fill=new Path2D(Z),Nt=i.fillTo(o,s,i.min,i.max,V),Ve=T(Nt);ee(B,z,Ve),ee(B,ne,Ve)}if(!i.spanGaps){let B=[];B.push(...Si(u,f,l,r,Y,P,n)),j.gaps=B=i.gaps(o,s,l,r,B),j.clip=Ll(B,h.ori,y,S,A,O)}return fe!=
0&&(j.band=fe==2?[Rn(o,s,l,r,Z,-1),Rn(o,s,l,r,Z,1)]:Rn(o,s,l,r,Z,fe)),j})}function Ph(e){return Mh(Ch,e)}function Ch(e,t,n,o,s,l){let r=e.length;if(r<2)return null;let i=new Path2D;if(n(i,e[0],t[0]),r==
2)o(i,e[1],t[1]);else{let u=Array(r),f=Array(r-1),h=Array(r-1),g=Array(r-1);for(let m=0;m<r-1;m++)h[m]=t[m+1]-t[m],g[m]=e[m+1]-e[m],f[m]=h[m]/g[m];u[0]=f[0];for(let m=1;m<r-1;m++)f[m]===0||f[m-1]===0||
f[m-1]>0!=f[m]>0?u[m]=0:(u[m]=3*(g[m-1]+g[m])/((2*g[m]+g[m-1])/f[m-1]+(g[m]+2*g[m-1])/f[m]),isFinite(u[m])||(u[m]=0));u[r-1]=f[r-2];for(let m=0;m<r-1;m++)s(i,e[m]+g[m]/3,t[m]+u[m]*g[m]/3,e[m+1]-g[m]/3,
t[m+1]-u[m+1]*g[m]/3,e[m+1],t[m+1])}return i}var fi=new Set;function _u(){for(let e of fi)e.syncRect(!0)}ss&&(vo(cp,Xo,_u),vo(up,Xo,_u,!0),vo(Pl,Xo,()=>{bt.pxRatio=ve}));var Eh=of(),Ah=tf();function bu(e,t,n,o){
return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((l,r)=>di(l,r,t,n))}function Oh(e,t){return e.map((n,o)=>o==0?{}:lt({},t,n))}function di(e,t,n,o){return lt({},t==0?n:o,e)}function sf(e,t,n){
return t==null?ts:[t,n]}var Nh=sf;function Rh(e,t,n){return t==null?ts:Cl(t,n,gi,!0)}function lf(e,t,n,o){return t==null?ts:Ol(t,n,e.scales[o].log,!1)}var Lh=lf;function rf(e,t,n,o){return t==null?ts:
$i(t,n,e.scales[o].log,!1)}var Dh=rf;function qh(e,t,n,o,s){let l=Ot(Yc(e),Yc(t)),r=t-e,i=pn(s/o*r,n);do{let u=n[i],f=o*u/r;if(f>=s&&l+(u<5?Yn.get(u):0)<=17)return[u,f]}while(++i<n.length);return[0,0]}
function wu(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=ct((n=+s)*ve))+"px"),[e,t,n]}function Fh(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=Oe(t[2]*ve,1);t[0]=t[0].replace(/[0-9.]+px/,n+"\
px"),t[1]=n})}function bt(e,t,n){let o={mode:we(e.mode,1)},s=o.mode;function l(c,d,p,$){let b=d.valToPct(c);return $+p*(d.dir==-1?1-b:b)}function r(c,d,p,$){let b=d.valToPct(c);return $+p*(d.dir==-1?b:
1-b)}function i(c,d,p,$){return d.ori==0?l(c,d,p,$):r(c,d,p,$)}o.valToPosH=l,o.valToPosV=r;let u=!1;o.status=0;let f=o.root=Xt(Vm);if(e.id!=null&&(f.id=e.id),zt(f,e.class),e.title){let c=Xt(Jm,f);c.textContent=
e.title}let h=mn("canvas"),g=o.ctx=h.getContext("2d"),m=Xt(Qm,f);vo("click",m,c=>{c.target===y&&(qe!=jo||Ge!=Ho)&&yt.click(o,c)},!0);let _=o.under=Xt(Km,m);m.appendChild(h);let y=o.over=Xt(Ym,m);e=ns(
e);let S=+we(e.pxAlign,1),A=$u(S);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let O=e.ms||.001,v=o.series=s==1?bu(e.series||[],cu,pu,!1):Oh(e.series||[null],mu),P=o.axes=bu(e.axes||[],au,
fu,!0),T=o.scales={},G=o.bands=e.bands||[];G.forEach(c=>{c.fill=ue(c.fill||null),c.dir=we(c.dir,-1)});let N=s==2?v[1].facets[0].scale:v[0].scale,ee={axes:yd,series:$d},Y=(e.drawOrder||["axes","series"]).
map(c=>ee[c]);function ne(c){let d=c.distr==3?p=>Nn(p>0?p:c.clamp(o,p,c.min,c.max,c.key)):c.distr==4?p=>Xr(p,c.asinh):c.distr==100?p=>c.fwd(p):p=>p;return p=>{let $=d(p),{_min:b,_max:w}=c,k=w-b;return($-
b)/k}}function z(c){let d=T[c];if(d==null){let p=(e.scales||js)[c]||js;if(p.from!=null){z(p.from);let $=lt({},T[p.from],p,{key:c});$.valToPct=ne($),T[c]=$}else{d=T[c]=lt({},c==N?Ju:wh,p),d.key=c;let $=d.
time,b=d.range,w=Kn(b);if((c!=N||s==2&&!$)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?Jc:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?Jc:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&Rl(b))){let k=b;b=
(x,M,R)=>M==null?ts:Cl(M,R,k)}d.range=ue(b||($?Nh:c==N?d.distr==3?Lh:d.distr==4?Dh:sf:d.distr==3?lf:d.distr==4?rf:Rh)),d.auto=ue(w?!1:d.auto),d.clamp=ue(d.clamp||bh),d._min=d._max=null,d.valToPct=ne(d)}}}
z("x"),z("y"),s==1&&v.forEach(c=>{z(c.scale)}),P.forEach(c=>{z(c.scale)});for(let c in e.scales)z(c);let E=T[N],oe=E.distr,j,Z;E.ori==0?(zt(f,Um),j=l,Z=r):(zt(f,Gm),j=r,Z=l);let V={};for(let c in T){let d=T[c];
(d.min!=null||d.max!=null)&&(V[c]={min:d.min,max:d.max},d.min=d.max=null)}let fe=e.tzDate||(c=>new Date(ct(c/O))),B=e.fmtDate||wi,Nt=O==1?Up(fe):Qp(fe),Ve=lu(fe,su(O==1?Vp:Jp,B)),he=iu(fe,ru(Yp,B)),Te=[],
le=o.legend=lt({},eh,e.legend),H=o.cursor=lt({},rh,{drag:{y:s==2}},e.cursor),rt=le.show,St=H.show,Ue=le.markers;le.idxs=Te,Ue.width=ue(Ue.width),Ue.dash=ue(Ue.dash),Ue.stroke=ue(Ue.stroke),Ue.fill=ue(
Ue.fill);let ke,tn,Ft,Ke=[],$n=[],Tn,Gt=!1,qn={};if(le.live){let c=v[1]?v[1].values:null;Gt=c!=null,Tn=Gt?c(o,1,0):{_:0};for(let d in Tn)qn[d]=pi}if(rt)if(ke=mn("table",op,f),Ft=mn("tbody",null,ke),le.
mount(o,ke),Gt){tn=mn("thead",null,ke,Ft);let c=mn("tr",null,tn);mn("th",null,c);for(var So in Tn)mn("th",Lc,c).textContent=So}else zt(ke,lp),le.live&&zt(ke,sp);let To={show:!0},ms={show:!1};function Is(c,d){
if(d==0&&(Gt||!le.live||s==2))return ts;let p=[],$=mn("tr",rp,Ft,Ft.childNodes[d]);zt($,c.class),c.show||zt($,yo);let b=mn("th",null,$);if(Ue.show){let x=Xt(ip,b);if(d>0){let M=Ue.width(o,d);M&&(x.style.
border=M+"px "+Ue.dash(o,d)+" "+Ue.stroke(o,d)),x.style.background=Ue.fill(o,d)}}let w=Xt(Lc,b);c.label instanceof HTMLElement?w.appendChild(c.label):w.textContent=c.label,d>0&&(Ue.show||(w.style.color=
c.width>0?Ue.stroke(o,d):Ue.fill(o,d)),Tt("click",b,x=>{if(H._lock)return;so(x);let M=v.indexOf(c);if((x.ctrlKey||x.metaKey)!=le.isolate){let R=v.some((L,F)=>F>0&&F!=M&&L.show);v.forEach((L,F)=>{F>0&&
bn(F,R?F==M?To:ms:To,!0,st.setSeries)})}else bn(M,{show:!c.show},!0,st.setSeries)},!1),Eo&&Tt(jc,b,x=>{H._lock||(so(x),bn(v.indexOf(c),Wo,!0,st.setSeries))},!1));for(var k in Tn){let x=mn("td",ap,$);x.
textContent="--",p.push(x)}return[$,p]}let Xn=new Map;function Tt(c,d,p,$=!0){let b=Xn.get(d)||{},w=H.bind[c](o,d,p,$);w&&(vo(c,d,b[c]=w),Xn.set(d,b))}function Mo(c,d,p){let $=Xn.get(d)||{};for(let b in $)
(c==null||b==c)&&(ri(b,d,$[b]),delete $[b]);c==null&&Xn.delete(d)}let Mn=0,eo=0,te=0,q=0,Ne=0,it=0,Po=Ne,to=it,gn=te,no=q,jt=0,Jt=0,Rt=0,nn=0;o.bbox={};let zl=!1,Ws=!1,Co=!1,oo=!1,Bs=!1,Qt=!1;function Vl(c,d,p){
(p||c!=o.width||d!=o.height)&&Di(c,d),Lo(!1),Co=!0,Ws=!0,Do()}function Di(c,d){o.width=Mn=te=c,o.height=eo=q=d,Ne=it=0,cd(),ud();let p=o.bbox;jt=p.left=bo(Ne*ve,.5),Jt=p.top=bo(it*ve,.5),Rt=p.width=bo(
te*ve,.5),nn=p.height=bo(q*ve,.5)}let rd=3;function id(){let c=!1,d=0;for(;!c;){d++;let p=bd(d),$=wd(d);c=d==rd||p&&$,c||(Di(o.width,o.height),Ws=!0)}}function ad({width:c,height:d}){Vl(c,d)}o.setSize=
ad;function cd(){let c=!1,d=!1,p=!1,$=!1;P.forEach((b,w)=>{if(b.show&&b._show){let{side:k,_size:x}=b,M=k%2,R=b.label!=null?b.labelSize:0,L=x+R;L>0&&(M?(te-=L,k==3?(Ne+=L,$=!0):p=!0):(q-=L,k==0?(it+=L,
c=!0):d=!0))}}),lo[0]=c,lo[1]=p,lo[2]=d,lo[3]=$,te-=Fn[1]+Fn[3],Ne+=Fn[3],q-=Fn[2]+Fn[0],it+=Fn[0]}function ud(){let c=Ne+te,d=it+q,p=Ne,$=it;function b(w,k){switch(w){case 1:return c+=k,c-k;case 2:return d+=
k,d-k;case 3:return p-=k,p+k;case 0:return $-=k,$+k}}P.forEach((w,k)=>{if(w.show&&w._show){let x=w.side;w._pos=b(x,w._size),w.label!=null&&(w._lpos=b(x,w.labelSize))}})}if(H.dataIdx==null){let c=H.hover,
d=c.skip=new Set(c.skip??[]);d.add(void 0);let p=c.prox=ue(c.prox),$=c.bias??=0;H.dataIdx=(b,w,k,x)=>{if(w==0)return k;let M=k,R=p(b,w,k,x)??Ae,L=R>=0&&R<Ae,F=E.ori==0?te:q,X=H.left,ye=t[0],$e=t[w];if(d.
has($e[k])){M=null;let ie=null,Q=null,I;if($==0||$==-1)for(I=k;ie==null&&I-- >0;)d.has($e[I])||(ie=I);if($==0||$==1)for(I=k;Q==null&&I++<$e.length;)d.has($e[I])||(Q=I);if(ie!=null||Q!=null)if(L){let je=ie==
null?-1/0:j(ye[ie],E,F,0),Ye=Q==null?1/0:j(ye[Q],E,F,0),$t=X-je,Me=Ye-X;$t<=Me?$t<=R&&(M=ie):Me<=R&&(M=Q)}else M=Q==null?ie:ie==null?Q:k-ie<=Q-k?ie:Q}else L&&ut(X-j(ye[k],E,F,0))>R&&(M=null);return M}}
let so=c=>{H.event=c};H.idxs=Te,H._lock=!1;let vt=H.points;vt.show=ue(vt.show),vt.size=ue(vt.size),vt.stroke=ue(vt.stroke),vt.width=ue(vt.width),vt.fill=ue(vt.fill);let _n=o.focus=lt({},e.focus||{alpha:.3},
H.focus),Eo=_n.prox>=0,Ao=Eo&&vt.one,Kt=[],Oo=[],No=[];function qi(c,d){let p=vt.show(o,d);if(p instanceof HTMLElement)return zt(p,np),zt(p,c.class),xn(p,-10,-10,te,q),y.insertBefore(p,Kt[d]),p}function Fi(c,d){
if(s==1||d>0){let p=s==1&&T[c.scale].time,$=c.value;c.value=p?eu($)?iu(fe,ru($,B)):$||he:$||$h,c.label=c.label||(p?ah:ih)}if(Ao||d>0){c.width=c.width==null?1:c.width,c.paths=c.paths||Eh||wp,c.fillTo=ue(
c.fillTo||yh),c.pxAlign=+we(c.pxAlign,S),c.pxRound=$u(c.pxAlign),c.stroke=ue(c.stroke||null),c.fill=ue(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let p=gh(Ot(1,c.width),1),$=c.points=lt({},
{size:p,width:Ot(1,p*.2),stroke:c.stroke,space:p*2,paths:Ah,_stroke:null,_fill:null},c.points);$.show=ue($.show),$.filter=ue($.filter),$.fill=ue($.fill),$.stroke=ue($.stroke),$.paths=ue($.paths),$.pxAlign=
c.pxAlign}if(rt){let p=Is(c,d);Ke.splice(d,0,p[0]),$n.splice(d,0,p[1]),le.values.push(null)}if(St){Te.splice(d,0,null);let p=null;Ao?d==0&&(p=qi(c,d)):d>0&&(p=qi(c,d)),Kt.splice(d,0,p),Oo.splice(d,0,0),
No.splice(d,0,0)}ht("addSeries",d)}function fd(c,d){d=d??v.length,c=s==1?di(c,d,cu,pu):di(c,d,{},mu),v.splice(d,0,c),Fi(v[d],d)}o.addSeries=fd;function dd(c){if(v.splice(c,1),rt){le.values.splice(c,1),
$n.splice(c,1);let d=Ke.splice(c,1)[0];Mo(null,d.firstChild),d.remove()}St&&(Te.splice(c,1),Kt.splice(c,1)[0].remove(),Oo.splice(c,1),No.splice(c,1)),ht("delSeries",c)}o.delSeries=dd;let lo=[!1,!1,!1,
!1];function md(c,d){if(c._show=c.show,c.show){let p=c.side%2,$=T[c.scale];$==null&&(c.scale=p?v[1].scale:N,$=T[c.scale]);let b=$.time;c.size=ue(c.size),c.space=ue(c.space),c.rotate=ue(c.rotate),Kn(c.
incrs)&&c.incrs.forEach(k=>{!Yn.has(k)&&Yn.set(k,Cu(k))}),c.incrs=ue(c.incrs||($.distr==2?Wp:b?O==1?zp:Gp:wo)),c.splits=ue(c.splits||(b&&$.distr==1?Nt:$.distr==3?ai:$.distr==4?fh:uh)),c.stroke=ue(c.stroke),
c.grid.stroke=ue(c.grid.stroke),c.ticks.stroke=ue(c.ticks.stroke),c.border.stroke=ue(c.border.stroke);let w=c.values;c.values=Kn(w)&&!Kn(w[0])?ue(w):b?Kn(w)?lu(fe,su(w,B)):eu(w)?Kp(fe,w):w||Ve:w||ch,c.
filter=ue(c.filter||($.distr>=3&&$.log==10?ph:$.distr==3&&$.log==2?hh:Mu)),c.font=wu(c.font),c.labelFont=wu(c.labelFont),c._size=c.size(o,null,d,0),c._space=c._rotate=c._incrs=c._found=c._splits=c._values=
null,c._size>0&&(lo[d]=!0,c._el=Xt(Zm,m))}}function ps(c,d,p,$){let[b,w,k,x]=p,M=d%2,R=0;return M==0&&(x||w)&&(R=d==0&&!b||d==2&&!k?ct(au.size/3):0),M==1&&(b||k)&&(R=d==1&&!w||d==3&&!x?ct(fu.size/2):0),
R}let ji=o.padding=(e.padding||[ps,ps,ps,ps]).map(c=>ue(we(c,ps))),Fn=o._padding=ji.map((c,d)=>c(o,d,lo,0)),wt,ft=null,dt=null,zs=s==1?v[0].idxs:null,on=null,hs=!1;function Hi(c,d){if(t=c??[],o.data=o.
_data=t,s==2){wt=0;for(let p=1;p<v.length;p++)wt+=t[p][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),on=t[0],wt=on.length;let p=t;if(oe==2){p=t.slice();let $=p[0]=Array(wt);for(let b=0;b<wt;b++)
$[b]=b}o._data=t=p}if(Lo(!0),ht("setData"),oe==2&&(Co=!0),d!==!1){let p=E;p.auto(o,hs)?Ul():Hn(N,p.min,p.max),oo=oo||H.left>=0,Qt=!0,Do()}}o.setData=Hi;function Ul(){hs=!0;let c,d;s==1&&(wt>0?(ft=zs[0]=
0,dt=zs[1]=wt-1,c=t[0][ft],d=t[0][dt],oe==2?(c=ft,d=dt):c==d&&(oe==3?[c,d]=Ol(c,c,E.log,!1):oe==4?[c,d]=$i(c,c,E.log,!1):E.time?d=c+ct(86400/O):[c,d]=Cl(c,d,gi,!0))):(ft=zs[0]=c=null,dt=zs[1]=d=null)),
Hn(N,c,d)}let Vs,Ro,Gl,Jl,Ql,Kl,Yl,Zl,Xl,Lt;function Ii(c,d,p,$,b,w){c??=qc,p??=bi,$??="butt",b??=qc,w??="round",c!=Vs&&(g.strokeStyle=Vs=c),b!=Ro&&(g.fillStyle=Ro=b),d!=Gl&&(g.lineWidth=Gl=d),w!=Ql&&
(g.lineJoin=Ql=w),$!=Kl&&(g.lineCap=Kl=$),p!=Jl&&g.setLineDash(Jl=p)}function Wi(c,d,p,$){d!=Ro&&(g.fillStyle=Ro=d),c!=Yl&&(g.font=Yl=c),p!=Zl&&(g.textAlign=Zl=p),$!=Xl&&(g.textBaseline=Xl=$)}function er(c,d,p,$,b=0){
if($.length>0&&c.auto(o,hs)&&(d==null||d.min==null)){let w=we(ft,0),k=we(dt,$.length-1),x=p.min==null?pp($,w,k,b,c.distr==3):[p.min,p.max];c.min=hn(c.min,p.min=x[0]),c.max=Ot(c.max,p.max=x[1])}}let Bi={
min:null,max:null};function pd(){for(let $ in T){let b=T[$];V[$]==null&&(b.min==null||V[N]!=null&&b.auto(o,hs))&&(V[$]=Bi)}for(let $ in T){let b=T[$];V[$]==null&&b.from!=null&&V[b.from]!=null&&(V[$]=Bi)}
V[N]!=null&&Lo(!0);let c={};for(let $ in V){let b=V[$];if(b!=null){let w=c[$]=ns(T[$],kp);if(b.min!=null)lt(w,b);else if($!=N||s==2)if(wt==0&&w.from==null){let k=w.range(o,null,null,$);w.min=k[0],w.max=
k[1]}else w.min=Ae,w.max=-Ae}}if(wt>0){v.forEach(($,b)=>{if(s==1){let w=$.scale,k=V[w];if(k==null)return;let x=c[w];if(b==0){let M=x.range(o,x.min,x.max,w);x.min=M[0],x.max=M[1],ft=pn(x.min,t[0]),dt=pn(
x.max,t[0]),dt-ft>1&&(t[0][ft]<x.min&&ft++,t[0][dt]>x.max&&dt--),$.min=on[ft],$.max=on[dt]}else $.show&&$.auto&&er(x,k,$,t[b],$.sorted);$.idxs[0]=ft,$.idxs[1]=dt}else if(b>0&&$.show&&$.auto){let[w,k]=$.
facets,x=w.scale,M=k.scale,[R,L]=t[b],F=c[x],X=c[M];F!=null&&er(F,V[x],w,R,w.sorted),X!=null&&er(X,V[M],k,L,k.sorted),$.min=k.min,$.max=k.max}});for(let $ in c){let b=c[$],w=V[$];if(b.from==null&&(w==
null||w.min==null)){let k=b.range(o,b.min==Ae?null:b.min,b.max==-Ae?null:b.max,$);b.min=k[0],b.max=k[1]}}}for(let $ in c){let b=c[$];if(b.from!=null){let w=c[b.from];if(w.min==null)b.min=b.max=null;else{
let k=b.range(o,w.min,w.max,$);b.min=k[0],b.max=k[1]}}}let d={},p=!1;for(let $ in c){let b=c[$],w=T[$];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let k=w.distr;w._min=k==3?Nn(w.min):k==4?Xr(
w.min,w.asinh):k==100?w.fwd(w.min):w.min,w._max=k==3?Nn(w.max):k==4?Xr(w.max,w.asinh):k==100?w.fwd(w.max):w.max,d[$]=p=!0}}if(p){v.forEach(($,b)=>{s==2?b>0&&d.y&&($._paths=null):d[$.scale]&&($._paths=
null)});for(let $ in d)Co=!0,ht("setScale",$);St&&H.left>=0&&(oo=Qt=!0)}for(let $ in V)V[$]=null}function hd(c){let d=ii(ft-1,0,wt-1),p=ii(dt+1,0,wt-1);for(;c[d]==null&&d>0;)d--;for(;c[p]==null&&p<wt-
1;)p++;return[d,p]}function $d(){if(wt>0){let c=v.some(d=>d._focus)&&Lt!=_n.alpha;c&&(g.globalAlpha=Lt=_n.alpha),v.forEach((d,p)=>{if(p>0&&d.show&&(zi(p,!1),zi(p,!0),d._paths==null)){let $=Lt;Lt!=d.alpha&&
(g.globalAlpha=Lt=d.alpha);let b=s==2?[0,t[p][0].length-1]:hd(t[p]);d._paths=d.paths(o,p,b[0],b[1]),Lt!=$&&(g.globalAlpha=Lt=$)}}),v.forEach((d,p)=>{if(p>0&&d.show){let $=Lt;Lt!=d.alpha&&(g.globalAlpha=
Lt=d.alpha),d._paths!=null&&Vi(p,!1);{let b=d._paths!=null?d._paths.gaps:null,w=d.points.show(o,p,ft,dt,b),k=d.points.filter(o,p,w,b);(w||k)&&(d.points._paths=d.points.paths(o,p,ft,dt,k),Vi(p,!0))}Lt!=
$&&(g.globalAlpha=Lt=$),ht("drawSeries",p)}}),c&&(g.globalAlpha=Lt=1)}}function zi(c,d){let p=d?v[c].points:v[c];p._stroke=p.stroke(o,c),p._fill=p.fill(o,c)}function Vi(c,d){let p=d?v[c].points:v[c],{
stroke:$,fill:b,clip:w,flags:k,_stroke:x=p._stroke,_fill:M=p._fill,_width:R=p.width}=p._paths;R=Oe(R*ve,3);let L=null,F=R%2/2;d&&M==null&&(M=R>0?"#fff":x);let X=p.pxAlign==1&&F>0;if(X&&g.translate(F,F),
!d){let ye=jt-R/2,$e=Jt-R/2,ie=Rt+R,Q=nn+R;L=new Path2D,L.rect(ye,$e,ie,Q)}d?tr(x,R,p.dash,p.cap,M,$,b,k,w):gd(c,x,R,p.dash,p.cap,M,$,b,k,L,w),X&&g.translate(-F,-F)}function gd(c,d,p,$,b,w,k,x,M,R,L){
let F=!1;M!=0&&G.forEach((X,ye)=>{if(X.series[0]==c){let $e=v[X.series[1]],ie=t[X.series[1]],Q=($e._paths||js).band;Kn(Q)&&(Q=X.dir==1?Q[0]:Q[1]);let I,je=null;$e.show&&Q&&$p(ie,ft,dt)?(je=X.fill(o,ye)||
w,I=$e._paths.clip):Q=null,tr(d,p,$,b,je,k,x,M,R,L,I,Q),F=!0}}),F||tr(d,p,$,b,w,k,x,M,R,L)}let Ui=os|ui;function tr(c,d,p,$,b,w,k,x,M,R,L,F){Ii(c,d,p,$,b),(M||R||F)&&(g.save(),M&&g.clip(M),R&&g.clip(R)),
F?(x&Ui)==Ui?(g.clip(F),L&&g.clip(L),Gs(b,k),Us(c,w,d)):x&ui?(Gs(b,k),g.clip(F),Us(c,w,d)):x&os&&(g.save(),g.clip(F),L&&g.clip(L),Gs(b,k),g.restore(),Us(c,w,d)):(Gs(b,k),Us(c,w,d)),(M||R||F)&&g.restore()}
function Us(c,d,p){p>0&&(d instanceof Map?d.forEach(($,b)=>{g.strokeStyle=Vs=b,g.stroke($)}):d!=null&&c&&g.stroke(d))}function Gs(c,d){d instanceof Map?d.forEach((p,$)=>{g.fillStyle=Ro=$,g.fill(p)}):d!=
null&&c&&g.fill(d)}function _d(c,d,p,$){let b=P[c],w;if($<=0)w=[0,0];else{let k=b._space=b.space(o,c,d,p,$),x=b._incrs=b.incrs(o,c,d,p,$,k);w=qh(d,p,x,$,k)}return b._found=w}function nr(c,d,p,$,b,w,k,x,M,R){
let L=k%2/2;S==1&&g.translate(L,L),Ii(x,k,M,R,x),g.beginPath();let F,X,ye,$e,ie=b+($==0||$==3?-w:w);p==0?(X=b,$e=ie):(F=b,ye=ie);for(let Q=0;Q<c.length;Q++)d[Q]!=null&&(p==0?F=ye=c[Q]:X=$e=c[Q],g.moveTo(
F,X),g.lineTo(ye,$e));g.stroke(),S==1&&g.translate(-L,-L)}function bd(c){let d=!0;return P.forEach((p,$)=>{if(!p.show)return;let b=T[p.scale];if(b.min==null){p._show&&(d=!1,p._show=!1,Lo(!1));return}else
p._show||(d=!1,p._show=!0,Lo(!1));let w=p.side,k=w%2,{min:x,max:M}=b,[R,L]=_d($,x,M,k==0?te:q);if(L==0)return;let F=b.distr==2,X=p._splits=p.splits(o,$,x,M,R,L,F),ye=b.distr==2?X.map(I=>on[I]):X,$e=b.
distr==2?on[X[1]]-on[X[0]]:R,ie=p._values=p.values(o,p.filter(o,ye,$,L,$e),$,L,$e);p._rotate=w==2?p.rotate(o,ie,$,L):0;let Q=p._size;p._size=en(p.size(o,ie,$,c)),Q!=null&&p._size!=Q&&(d=!1)}),d}function wd(c){
let d=!0;return ji.forEach((p,$)=>{let b=p(o,$,lo,c);b!=Fn[$]&&(d=!1),Fn[$]=b}),d}function yd(){for(let c=0;c<P.length;c++){let d=P[c];if(!d.show||!d._show)continue;let p=d.side,$=p%2,b,w,k=d.stroke(o,
c),x=p==0||p==3?-1:1,[M,R]=d._found;if(d.label!=null){let Pt=d.labelGap*x,Wt=ct((d._lpos+Pt)*ve);Wi(d.labelFont[0],k,"center",p==2?"top":Dc),g.save(),$==1?(b=w=0,g.translate(Wt,ct(Jt+nn/2)),g.rotate((p==
3?-Ml:Ml)/2)):(b=ct(jt+Rt/2),w=Wt);let ao=Su(d.label)?d.label(o,c,M,R):d.label;g.fillText(ao,b,w),g.restore()}if(R==0)continue;let L=T[d.scale],F=$==0?Rt:nn,X=$==0?jt:Jt,ye=d._splits,$e=L.distr==2?ye.
map(Pt=>on[Pt]):ye,ie=L.distr==2?on[ye[1]]-on[ye[0]]:M,Q=d.ticks,I=d.border,je=Q.show?Q.size:0,Ye=ct(je*ve),$t=ct((d.alignTo==2?d._size-je-d.gap:d.gap)*ve),Me=d._rotate*-Ml/180,Ze=A(d._pos*ve),Ht=(Ye+
$t)*x,Mt=Ze+Ht;w=$==0?Mt:0,b=$==1?Mt:0;let Yt=d.font[0],sn=d.align==1?Yo:d.align==2?Kr:Me>0?Yo:Me<0?Kr:$==0?"center":p==3?Kr:Yo,yn=Me||$==1?"middle":p==2?"top":Dc;Wi(Yt,k,sn,yn);let It=d.font[1]*d.lineGap,
Zt=ye.map(Pt=>A(i(Pt,L,F,X))),ln=d._values;for(let Pt=0;Pt<ln.length;Pt++){let Wt=ln[Pt];if(Wt!=null){$==0?b=Zt[Pt]:w=Zt[Pt],Wt=""+Wt;let ao=Wt.indexOf(`
`)==-1?[Wt]:Wt.split(/\n/gm);for(let Ct=0;Ct<ao.length;Ct++){let fa=ao[Ct];Me?(g.save(),g.translate(b,w+Ct*It),g.rotate(Me),g.fillText(fa,0,0),g.restore()):g.fillText(fa,b,w+Ct*It)}}}Q.show&&nr(Zt,Q.filter(
o,$e,c,R,ie),$,p,Ze,Ye,Oe(Q.width*ve,3),Q.stroke(o,c),Q.dash,Q.cap);let vn=d.grid;vn.show&&nr(Zt,vn.filter(o,$e,c,R,ie),$,$==0?2:1,$==0?Jt:jt,$==0?nn:Rt,Oe(vn.width*ve,3),vn.stroke(o,c),vn.dash,vn.cap),
I.show&&nr([Ze],[1],$==0?1:0,$==0?1:2,$==1?Jt:jt,$==1?nn:Rt,Oe(I.width*ve,3),I.stroke(o,c),I.dash,I.cap)}ht("drawAxes")}function Lo(c){v.forEach((d,p)=>{p>0&&(d._paths=null,c&&(s==1?(d.min=null,d.max=
null):d.facets.forEach($=>{$.min=null,$.max=null})))})}let Js=!1,or=!1,$s=[];function vd(){or=!1;for(let c=0;c<$s.length;c++)ht(...$s[c]);$s.length=0}function Do(){Js||(Ep(Gi),Js=!0)}function kd(c,d=!1){
Js=!0,or=d,c(o),Gi(),d&&$s.length>0&&queueMicrotask(vd)}o.batch=kd;function Gi(){if(zl&&(pd(),zl=!1),Co&&(id(),Co=!1),Ws){if(ze(_,Yo,Ne),ze(_,"top",it),ze(_,Ls,te),ze(_,Ds,q),ze(y,Yo,Ne),ze(y,"top",it),
ze(y,Ls,te),ze(y,Ds,q),ze(m,Ls,Mn),ze(m,Ds,eo),h.width=ct(Mn*ve),h.height=ct(eo*ve),P.forEach(({_el:c,_show:d,_size:p,_pos:$,side:b})=>{if(c!=null)if(d){let w=b===3||b===0?p:0,k=b%2==1;ze(c,k?"left":"\
top",$-w),ze(c,k?"width":"height",p),ze(c,k?"top":"left",k?it:Ne),ze(c,k?"height":"width",k?q:te),li(c,yo)}else zt(c,yo)}),Vs=Ro=Gl=Ql=Kl=Yl=Zl=Xl=Jl=null,Lt=1,bs(!0),Ne!=Po||it!=to||te!=gn||q!=no){Lo(
!1);let c=te/gn,d=q/no;if(St&&!oo&&H.left>=0){H.left*=c,H.top*=d,qo&&xn(qo,ct(H.left),0,te,q),Fo&&xn(Fo,0,ct(H.top),te,q);for(let p=0;p<Kt.length;p++){let $=Kt[p];$!=null&&(Oo[p]*=c,No[p]*=d,xn($,en(Oo[p]),
en(No[p]),te,q))}}if(Fe.show&&!Bs&&Fe.left>=0&&Fe.width>0){Fe.left*=c,Fe.width*=c,Fe.top*=d,Fe.height*=d;for(let p in cr)ze(Io,p,Fe[p])}Po=Ne,to=it,gn=te,no=q}ht("setSize"),Ws=!1}Mn>0&&eo>0&&(g.clearRect(
0,0,h.width,h.height),ht("drawClear"),Y.forEach(c=>c()),ht("draw")),Fe.show&&Bs&&(Qs(Fe),Bs=!1),St&&oo&&(io(null,!0,!1),oo=!1),le.show&&le.live&&Qt&&(ir(),Qt=!1),u||(u=!0,o.status=1,ht("ready")),hs=!1,
Js=!1}o.redraw=(c,d)=>{Co=d||!1,c!==!1?Hn(N,E.min,E.max):Do()};function sr(c,d){let p=T[c];if(p.from==null){if(wt==0){let $=p.range(o,d.min,d.max,c);d.min=$[0],d.max=$[1]}if(d.min>d.max){let $=d.min;d.
min=d.max,d.max=$}if(wt>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;c==N&&p.distr==2&&wt>0&&(d.min=pn(d.min,t[0]),d.max=pn(d.max,t[0]),d.min==d.max&&d.max++),V[c]=d,zl=!0,Do()}}o.setScale=sr;
let lr,rr,qo,Fo,Ji,Qi,jo,Ho,Ki,Yi,qe,Ge,jn=!1,yt=H.drag,mt=yt.x,pt=yt.y;St&&(H.x&&(lr=Xt(ep,y)),H.y&&(rr=Xt(tp,y)),E.ori==0?(qo=lr,Fo=rr):(qo=rr,Fo=lr),qe=H.left,Ge=H.top);let Fe=o.select=lt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),Io=Fe.show?Xt(Xm,Fe.over?y:_):null;function Qs(c,d){if(Fe.show){for(let p in c)Fe[p]=c[p],p in cr&&ze(Io,p,c[p]);d!==!1&&ht("setSelect")}}o.setSelect=Qs;
function xd(c){if(v[c].show)rt&&li(Ke[c],yo);else if(rt&&zt(Ke[c],yo),St){let p=Ao?Kt[0]:Kt[c];p!=null&&xn(p,-10,-10,te,q)}}function Hn(c,d,p){sr(c,{min:d,max:p})}function bn(c,d,p,$){d.focus!=null&&Cd(
c),d.show!=null&&v.forEach((b,w)=>{w>0&&(c==w||c==null)&&(b.show=d.show,xd(w),s==2?(Hn(b.facets[0].scale,null,null),Hn(b.facets[1].scale,null,null)):Hn(b.scale,null,null),Do())}),p!==!1&&ht("setSeries",
c,d),$&&ws("setSeries",o,c,d)}o.setSeries=bn;function Sd(c,d){lt(G[c],d)}function Td(c,d){c.fill=ue(c.fill||null),c.dir=we(c.dir,-1),d=d??G.length,G.splice(d,0,c)}function Md(c){c==null?G.length=0:G.splice(
c,1)}o.addBand=Td,o.setBand=Sd,o.delBand=Md;function Pd(c,d){v[c].alpha=d,St&&Kt[c]!=null&&(Kt[c].style.opacity=d),rt&&Ke[c]&&(Ke[c].style.opacity=d)}let Pn,In,ro,Wo={focus:!0};function Cd(c){if(c!=ro){
let d=c==null,p=_n.alpha!=1;v.forEach(($,b)=>{if(s==1||b>0){let w=d||b==0||b==c;$._focus=d?null:w,p&&Pd(b,w?1:_n.alpha)}}),ro=c,p&&Do()}}rt&&Eo&&Tt(Hc,ke,c=>{H._lock||(so(c),ro!=null&&bn(null,Wo,!0,st.
setSeries))});function wn(c,d,p){let $=T[d];p&&(c=c/ve-($.ori==1?it:Ne));let b=te;$.ori==1&&(b=q,c=b-c),$.dir==-1&&(c=b-c);let w=$._min,k=$._max,x=c/b,M=w+(k-w)*x,R=$.distr;return R==3?es(10,M):R==4?_p(
M,$.asinh):R==100?$.bwd(M):M}function Ed(c,d){let p=wn(c,N,d);return pn(p,t[0],ft,dt)}o.valToIdx=c=>pn(c,t[0]),o.posToIdx=Ed,o.posToVal=wn,o.valToPos=(c,d,p)=>T[d].ori==0?l(c,T[d],p?Rt:te,p?jt:0):r(c,
T[d],p?nn:q,p?Jt:0),o.setCursor=(c,d,p)=>{qe=c.left,Ge=c.top,io(null,d,p)};function Zi(c,d){ze(Io,Yo,Fe.left=c),ze(Io,Ls,Fe.width=d)}function Xi(c,d){ze(Io,"top",Fe.top=c),ze(Io,Ds,Fe.height=d)}let gs=E.
ori==0?Zi:Xi,_s=E.ori==1?Zi:Xi;function Ad(){if(rt&&le.live)for(let c=s==2?1:0;c<v.length;c++){if(c==0&&Gt)continue;let d=le.values[c],p=0;for(let $ in d)$n[c][p++].firstChild.nodeValue=d[$]}}function ir(c,d){
if(c!=null&&(c.idxs?c.idxs.forEach((p,$)=>{Te[$]=p}):vp(c.idx)||Te.fill(c.idx),le.idx=Te[0]),rt&&le.live){for(let p=0;p<v.length;p++)(p>0||s==1&&!Gt)&&Od(p,Te[p]);Ad()}Qt=!1,d!==!1&&ht("setLegend")}o.
setLegend=ir;function Od(c,d){let p=v[c],$=c==0&&oe==2?on:t[c],b;Gt?b=p.values(o,c,d)??qn:(b=p.value(o,d==null?null:$[d],c,d),b=b==null?qn:{_:b}),le.values[c]=b}function io(c,d,p){Ki=qe,Yi=Ge,[qe,Ge]=
H.move(o,qe,Ge),H.left=qe,H.top=Ge,St&&(qo&&xn(qo,ct(qe),0,te,q),Fo&&xn(Fo,0,ct(Ge),te,q));let $,b=ft>dt;Pn=Ae,In=null;let w=E.ori==0?te:q,k=E.ori==1?te:q;if(qe<0||wt==0||b){$=H.idx=null;for(let x=0;x<
v.length;x++){let M=Kt[x];M!=null&&xn(M,-10,-10,te,q)}Eo&&bn(null,Wo,!0,c==null&&st.setSeries),le.live&&(Te.fill($),Qt=!0)}else{let x,M,R;s==1&&(x=E.ori==0?qe:Ge,M=wn(x,N),$=H.idx=pn(M,t[0],ft,dt),R=j(
t[0][$],E,w,0));let L=-10,F=-10,X=0,ye=0,$e=!0,ie="",Q="";for(let I=s==2?1:0;I<v.length;I++){let je=v[I],Ye=Te[I],$t=Ye==null?null:s==1?t[I][Ye]:t[I][1][Ye],Me=H.dataIdx(o,I,$,M),Ze=Me==null?null:s==1?
t[I][Me]:t[I][1][Me];if(Qt=Qt||Ze!=$t||Me!=Ye,Te[I]=Me,I>0&&je.show){let Ht=Me==null?-10:Me==$?R:j(s==1?t[0][Me]:t[I][0][Me],E,w,0),Mt=Ze==null?-10:Z(Ze,s==1?T[je.scale]:T[je.facets[1].scale],k,0);if(Eo&&
Ze!=null){let Yt=E.ori==1?qe:Ge,sn=ut(_n.dist(o,I,Me,Mt,Yt));if(sn<Pn){let yn=_n.bias;if(yn!=0){let It=wn(Yt,je.scale),Zt=Ze>=0?1:-1,ln=It>=0?1:-1;ln==Zt&&(ln==1?yn==1?Ze>=It:Ze<=It:yn==1?Ze<=It:Ze>=It)&&
(Pn=sn,In=I)}else Pn=sn,In=I}}if(Qt||Ao){let Yt,sn;E.ori==0?(Yt=Ht,sn=Mt):(Yt=Mt,sn=Ht);let yn,It,Zt,ln,vn,Pt,Wt=!0,ao=vt.bbox;if(ao!=null){Wt=!1;let Ct=ao(o,I);Zt=Ct.left,ln=Ct.top,yn=Ct.width,It=Ct.
height}else Zt=Yt,ln=sn,yn=It=vt.size(o,I);if(Pt=vt.fill(o,I),vn=vt.stroke(o,I),Ao)I==In&&Pn<=_n.prox&&(L=Zt,F=ln,X=yn,ye=It,$e=Wt,ie=Pt,Q=vn);else{let Ct=Kt[I];Ct!=null&&(Oo[I]=Zt,No[I]=ln,Gc(Ct,yn,It,
Wt),Vc(Ct,Pt,vn),xn(Ct,en(Zt),en(ln),te,q))}}}}if(Ao){let I=_n.prox,je=ro==null?Pn<=I:Pn>I||In!=ro;if(Qt||je){let Ye=Kt[0];Ye!=null&&(Oo[0]=L,No[0]=F,Gc(Ye,X,ye,$e),Vc(Ye,ie,Q),xn(Ye,en(L),en(F),te,q))}}}
if(Fe.show&&jn)if(c!=null){let[x,M]=st.scales,[R,L]=st.match,[F,X]=c.cursor.sync.scales,ye=c.cursor.drag;if(mt=ye._x,pt=ye._y,mt||pt){let{left:$e,top:ie,width:Q,height:I}=c.select,je=c.scales[F].ori,Ye=c.
posToVal,$t,Me,Ze,Ht,Mt,Yt=x!=null&&R(x,F),sn=M!=null&&L(M,X);Yt&&mt?(je==0?($t=$e,Me=Q):($t=ie,Me=I),Ze=T[x],Ht=j(Ye($t,F),Ze,w,0),Mt=j(Ye($t+Me,F),Ze,w,0),gs(hn(Ht,Mt),ut(Mt-Ht))):gs(0,w),sn&&pt?(je==
1?($t=$e,Me=Q):($t=ie,Me=I),Ze=T[M],Ht=Z(Ye($t,X),Ze,k,0),Mt=Z(Ye($t+Me,X),Ze,k,0),_s(hn(Ht,Mt),ut(Mt-Ht))):_s(0,k)}else ur()}else{let x=ut(Ki-Ji),M=ut(Yi-Qi);if(E.ori==1){let X=x;x=M,M=X}mt=yt.x&&x>=
yt.dist,pt=yt.y&&M>=yt.dist;let R=yt.uni;R!=null?mt&&pt&&(mt=x>=R,pt=M>=R,!mt&&!pt&&(M>x?pt=!0:mt=!0)):yt.x&&yt.y&&(mt||pt)&&(mt=pt=!0);let L,F;mt&&(E.ori==0?(L=jo,F=qe):(L=Ho,F=Ge),gs(hn(L,F),ut(F-L)),
pt||_s(0,k)),pt&&(E.ori==1?(L=jo,F=qe):(L=Ho,F=Ge),_s(hn(L,F),ut(F-L)),mt||gs(0,w)),!mt&&!pt&&(gs(0,0),_s(0,0))}if(yt._x=mt,yt._y=pt,c==null){if(p){if(ua!=null){let[x,M]=st.scales;st.values[0]=x!=null?
wn(E.ori==0?qe:Ge,x):null,st.values[1]=M!=null?wn(E.ori==1?qe:Ge,M):null}ws(Yr,o,qe,Ge,te,q,$)}if(Eo){let x=p&&st.setSeries,M=_n.prox;ro==null?Pn<=M&&bn(In,Wo,!0,x):Pn>M?bn(null,Wo,!0,x):In!=ro&&bn(In,
Wo,!0,x)}}Qt&&(le.idx=$,ir()),d!==!1&&ht("setCursor")}let Wn=null;Object.defineProperty(o,"rect",{get(){return Wn==null&&bs(!1),Wn}});function bs(c=!1){c?Wn=null:(Wn=y.getBoundingClientRect(),ht("sync\
Rect",Wn))}function ea(c,d,p,$,b,w,k){H._lock||jn&&c!=null&&c.movementX==0&&c.movementY==0||(ar(c,d,p,$,b,w,k,!1,c!=null),c!=null?io(null,!0,!0):io(d,!0,!1))}function ar(c,d,p,$,b,w,k,x,M){if(Wn==null&&
bs(!1),so(c),c!=null)p=c.clientX-Wn.left,$=c.clientY-Wn.top;else{if(p<0||$<0){qe=-10,Ge=-10;return}let[R,L]=st.scales,F=d.cursor.sync,[X,ye]=F.values,[$e,ie]=F.scales,[Q,I]=st.match,je=d.axes[0].side%
2==1,Ye=E.ori==0?te:q,$t=E.ori==1?te:q,Me=je?w:b,Ze=je?b:w,Ht=je?$:p,Mt=je?p:$;if($e!=null?p=Q(R,$e)?i(X,T[R],Ye,0):-10:p=Ye*(Ht/Me),ie!=null?$=I(L,ie)?i(ye,T[L],$t,0):-10:$=$t*(Mt/Ze),E.ori==1){let Yt=p;
p=$,$=Yt}}M&&(d==null||d.cursor.event.type==Yr)&&((p<=1||p>=te-1)&&(p=bo(p,te)),($<=1||$>=q-1)&&($=bo($,q))),x?(Ji=p,Qi=$,[jo,Ho]=H.move(o,p,$)):(qe=p,Ge=$)}let cr={width:0,height:0,left:0,top:0};function ur(){
Qs(cr,!1)}let ta,na,oa,sa;function la(c,d,p,$,b,w,k){jn=!0,mt=pt=yt._x=yt._y=!1,ar(c,d,p,$,b,w,k,!0,!1),c!=null&&(Tt(Zr,oi,ra,!1),ws(Fc,o,jo,Ho,te,q,null));let{left:x,top:M,width:R,height:L}=Fe;ta=x,na=
M,oa=R,sa=L}function ra(c,d,p,$,b,w,k){jn=yt._x=yt._y=!1,ar(c,d,p,$,b,w,k,!1,!0);let{left:x,top:M,width:R,height:L}=Fe,F=R>0||L>0,X=ta!=x||na!=M||oa!=R||sa!=L;if(F&&X&&Qs(Fe),yt.setScale&&F&&X){let ye=x,
$e=R,ie=M,Q=L;if(E.ori==1&&(ye=M,$e=L,ie=x,Q=R),mt&&Hn(N,wn(ye,N),wn(ye+$e,N)),pt)for(let I in T){let je=T[I];I!=N&&je.from==null&&je.min!=Ae&&Hn(I,wn(ie+Q,I),wn(ie,I))}ur()}else H.lock&&(H._lock=!H._lock,
io(d,!0,c!=null));c!=null&&(Mo(Zr,oi),ws(Zr,o,qe,Ge,te,q,null))}function Nd(c,d,p,$,b,w,k){if(H._lock)return;so(c);let x=jn;if(jn){let M=!0,R=!0,L=10,F,X;E.ori==0?(F=mt,X=pt):(F=pt,X=mt),F&&X&&(M=qe<=
L||qe>=te-L,R=Ge<=L||Ge>=q-L),F&&M&&(qe=qe<jo?0:te),X&&R&&(Ge=Ge<Ho?0:q),io(null,!0,!0),jn=!1}qe=-10,Ge=-10,Te.fill(null),io(null,!0,!0),x&&(jn=x)}function ia(c,d,p,$,b,w,k){H._lock||(so(c),Ul(),ur(),
c!=null&&ws(Ic,o,qe,Ge,te,q,null))}function aa(){P.forEach(Fh),Vl(o.width,o.height,!0)}vo(Pl,Xo,aa);let Bo={};Bo.mousedown=la,Bo.mousemove=ea,Bo.mouseup=ra,Bo.dblclick=ia,Bo.setSeries=(c,d,p,$)=>{let b=st.
match[2];p=b(o,d,p),p!=-1&&bn(p,$,!0,!1)},St&&(Tt(Fc,y,la),Tt(Yr,y,ea),Tt(jc,y,c=>{so(c),bs(!1)}),Tt(Hc,y,Nd),Tt(Ic,y,ia),fi.add(o),o.syncRect=bs);let Ks=o.hooks=e.hooks||{};function ht(c,d,p){or?$s.push(
[c,d,p]):c in Ks&&Ks[c].forEach($=>{$.call(null,o,d,p)})}(e.plugins||[]).forEach(c=>{for(let d in c.hooks)Ks[d]=(Ks[d]||[]).concat(c.hooks[d])});let ca=(c,d,p)=>p,st=lt({key:null,setSeries:!1,filters:{
pub:Zc,sub:Zc},scales:[N,v[1]?v[1].scale:null],match:[Xc,Xc,ca],values:[null,null]},H.sync);st.match.length==2&&st.match.push(ca),H.sync=st;let ua=st.key,fr=Qu(ua);function ws(c,d,p,$,b,w,k){st.filters.
pub(c,d,p,$,b,w,k)&&fr.pub(c,d,p,$,b,w,k)}fr.sub(o);function Rd(c,d,p,$,b,w,k){st.filters.sub(c,d,p,$,b,w,k)&&Bo[c](null,d,p,$,b,w,k)}o.pub=Rd;function Ld(){fr.unsub(o),fi.delete(o),Xn.clear(),ri(Pl,Xo,
aa),f.remove(),ke?.remove(),ht("destroy")}o.destroy=Ld;function dr(){ht("init",e,t),Hi(t||e.data,!1),V[N]?sr(N,V[N]):Ul(),Bs=Fe.show&&(Fe.width>0||Fe.height>0),oo=Qt=!0,Vl(e.width,e.height)}return v.forEach(
Fi),P.forEach(md),n?n instanceof HTMLElement?(n.appendChild(f),dr()):n(o,dr):dr(),o}bt.assign=lt;bt.fmtNum=_i;bt.rangeNum=Cl;bt.rangeLog=Ol;bt.rangeAsinh=$i;bt.orient=xo;bt.pxRatio=ve;bt.join=Cp;bt.fmtDate=
wi,bt.tzDate=Hp;bt.sync=Qu;{bt.addGap=vh,bt.clipGaps=Ll;let e=bt.paths={points:tf};e.linear=of,e.stepped=Sh,e.bars=Th,e.spline=Ph}var af=150,is=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],as=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Sn(e){let{title:t,times:n,lines:o,format:s,log:l}=e,
r=de(null),i=de(void 0),u=de(e),[f,h]=J(null);u.current=e,Le(()=>{let m=r.current,_=new bt({...jh(()=>u.current,h),width:m.clientWidth,height:af},[[]],m);i.current=_;let y=new ResizeObserver(()=>_.setSize(
{width:m.clientWidth,height:af})),S=()=>_.redraw(!1,!0);return y.observe(m),addEventListener("theme",S),document.fonts.ready.then(S),()=>{y.disconnect(),removeEventListener("theme",S),_.destroy()}},[]),
Le(()=>{let m=o.map(({values:_})=>l?_.map(y=>y===null?y:Math.max(y,is[0])):_);i.current?.setData([n,...m])},[n]);let g=({values:m})=>(f===null?m.findLast(_=>_!==null):m[f])??null;return a`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Xe(n[f]):dl()}</div>
		</header>
		<div class="legend">
			${o.map(m=>a`
				<span class="key ${m.colour}">${m.label} <b>${s(g(m))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${r} role="img" aria-label="${t}, over time"></div>
	</section>`}function jh(e,t){let{lines:n,log:o,tick:s}=e(),l={stroke:()=>as("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,u,f)=>{let h=Math.min(is.findLastIndex(m=>m<=(u??.01)),is.length-2),g=is.find((m,_)=>_>h&&m>=(f??1))??f;return[is[Math.max(h,0)],g]}}:{
range:(i,u,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...l,size:26,space:70,grid:{show:!1},values:(i,u,f,h,g)=>u.map(m=>g>=86400||Ss(m)==="00:00"?Va(m):Ss(m))},{...l,size:60,space:28,grid:{stroke:()=>as(
"line"),width:1},values:(i,u)=>u.map(f=>f===null?"":s(f)),...o&&{splits:(i,u,f,h)=>is.filter(g=>g>=f&&g<=h),filter:(i,u)=>u}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>as(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${as(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>as(i.colour),filter:Hh}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>Ih(i,e().marks)]}}}function Hh(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function Ih(e,t){let{ctx:n,bbox:o}=e,s=bt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=as("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let l=-1/0;for(let{at:r,kind:i}of t){let u=Math.min(Math.round(e.valToPos(r,"x",
!0)),o.left+o.width);if(!(u>=o.left))continue;n.beginPath(),n.moveTo(u,o.top),n.lineTo(u,o.top+o.height),n.stroke();let f=Math.max(u,o.left+14*s);f-l>40*s&&n.fillText(i,l=f,o.top)}n.restore()}var cf=[["hour","Hour"],["day","Day"],["week","Week"]];function Ln(e){return cf.some(([t])=>t===e.range)?e.range:"hour"}function Dn({range:e}){return a`<${zn} label="Time range" options=${cf} param="range" value=${e} />`}
function cs(e,t){return U(ge("history",{range:e,...t}),e==="hour"?Ie*2:ot)}function jl(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var Wh=30;function Mi(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-Wh),0)}function Pi({from:e,step:t},n){let o=an()-(e+(n.length-1)*t),s=n.length-+(o<
30),l=Mi(n,s),r=u=>(u??[]).slice(l,s),i=u=>r(u.map((f,h)=>f===null?f:f*60/(h===u.length-1?Math.min(o,t):t)));return{times:r(n).map((u,f)=>e+(l+f)*t),cut:r,perMinute:i}}function uf(e){let{times:t,cut:n,
perMinute:o}=Pi(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function us({history:e,backlog:t=!0}){let{data:n}=e,o=Et(()=>n&&uf(n),[n]);if(!n||!o)return a`<div class="plots absent"><${re} of=${e} /></div>`;if(!n.tracked)return a`<${W}>
			<${se} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:gt,tick:En},l=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],r=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return a`<div class="plots">
		<${Sn} key=${l.length} ...${s} title="Jobs a minute" lines=${l} />
		${t&&a`<${Sn} ...${s} title="Backlog" lines=${r} />`}
	</div>`}function fs({history:{data:e}}){let t=Et(()=>e&&uf(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:Pe,tick:Pe,log:!0},o=(s,l)=>[{label:"p95",colour:"faint",values:l},
{label:"p50",colour:"accent",values:s}];return a`<div class="plots">
		<${Sn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Sn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Ci=["concurrency","rate","group_concurrency","group_rate"],ff=e=>e.endsWith("rate");function df(e,t){let n=e[t];return n?typeof n=="string"?n:`${D(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function mf({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Ci.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let l=s.map(i=>[Es(i),a`<div class="limit">
		<b>${df(t,i)}</b>
		${t[i]!==n[i]&&a`<span class="muted">in place of ${df(n,i)}</span>`}
		${e.waits_for===i&&a`<${We} tone="accent">Reached<//>`}
	</div>`]);return a`<${W} title="Limits" aside="for the whole cluster">
		<${fn} rows=${l} />
		${o&&a`<footer>
			<span>The override ends <${Be} at=${o} /></span>
			<${_t} verb="End override" act=${async()=>(await De("DELETE",me("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function pf({queue:{queue:e,limits:t,configured_limits:n}}){let o=async l=>{let r=Ci.filter(u=>l[u]!=="").map(u=>[u,ff(u)?l[u].replace(/^0$/,""):Number(l[u])]),i=Number(l.for);return await De("\
POST",me("queues",e,"limits"),{for:i,...Object.fromEntries(r)}),`The limits of ${e} are changed for ${xt(i)}.`},s=Ci.map(l=>a`<${Ko} label=${Es(l)}>
		<input name=${l} autocomplete="off" placeholder=${n[l]||"no limit"}
			...${ff(l)?{}:{type:"number",min:0}}
			defaultValue=${t[l]===n[l]?"":String(t[l]||0)} />
	<//>`);return a`<${Os} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Ns} />
	<//>`}function hf({queue:e}){return a`<${Os} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await De("POST",me("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${xt(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Ns} />
	<//>`}function $f({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&a`<span class="muted">resumes <${Be} at=${o} /></span>`}function Hl({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function gf({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=Vn(
e),s=U(ge("queues",{match:e.match,order:n,limit:at,offset:o||""}),Ee),l=U("history/queues?range=hour",ot),{data:r}=s,i=[["load","Fullest"],["name","A to Z"]],u=e.match?a`<${se} title="No queue has such a name">Try a shorter part of it.<//>`:
a`<${Ei} />`;return a`<${ce} title="Queues">
			<${qt} label="Find a queue" value=${e.match} />
			<${zn} label="Order" param="order" value=${n} options=${i} />
		<//>
		<${W}>
			${!r&&a`<${re} of=${s} />`}
			${r?.total===0&&u}
			${!!r?.total&&a`
				<${Ai} queues=${r.queues} unserved=${t.unserved} hour=${l.data} />
				<${Un} from=${o} total=${r.total} />
			`}
		<//>`}function Ei(){return a`<${se} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, and push a job with <code>pogo_queue_push()</code>.
	<//>`}function Il({queue:e,unserved:t}){if(e.paused)return a`<${We} tone="warn">Paused<//>`;if(t.includes(e.queue))return a`<${We} tone="bad">No worker<//>`;if(e.held_until)return a`<${We} tone="warn">Held<//>`;
let n=e.waits_for;return n&&a`<span class="badge accent" title="Its jobs wait for ${Gn(n)}">
		${_l(n)}
	</span>`}var _f=e=>e.paused||!!e.held_until;function Ai({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(u=>[u.queue,u])),l=(u,f,h)=>({title:u,style:`number w6 ${h}`,cell:g=>a`<${On} n=${Hl(
g)[f]} href=${C("jobs",{queue:g.queue,state:f})}
			label="${u.toLowerCase()} in ${g.queue}" tone=${f==="failed"?"bad":void 0} />`}),r=u=>{let f=s.get(u.queue);return f&&n?.seconds?gt(f.done*60/n.seconds):Ce},i=[{title:"Queue",cell:u=>a`<div class="with-badge">
				<a class="row" href=${C("queue",{name:u.queue})}>${u.queue}</a>
				<${Il} queue=${u} unserved=${t} />
			</div>`},l("Ready","ready",""),!o&&l("Delayed","delayed","medium"),!o&&l("Running","reserved","medium"),l("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:u=>u.waiting_since?
Bt(u.waiting_since):a`<span class="faint">${Ce}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:r},!o&&{title:"Run p95",style:"number w7 large",cell:u=>Pe(s.get(u.queue)?.run_p95??null)},
!o&&nt()&&{title:"Actions",style:"buttons w7 medium",cell:u=>a`<${Ms} kind="queues" name=${u.queue} paused=${_f(u)} style="small" />`}];return a`<${Qe} label="Queues" columns=${i} rows=${e}
		id=${u=>u.queue} />`}function bf({params:e,overview:t}){let{name:n=""}=e,o=U(me("queues",n),Ee),s=Ln(e),l=cs(s,{queue:n}),r=Jn({queue:n}),{data:i}=o,u=i&&a`
		<${Il} queue=${i} unserved=${t.unserved} /><${$f} queue=${i} />
	`,f=a`<${ce} title=${n} above=${["Queues",C("queues")]} badge=${u}>
		${i&&a`
			<${Ms} kind="queues" name=${n} paused=${_f(i)} />
			${t.limits&&a`<${hf} queue=${n} /><${pf} queue=${i} />`}
			<${Dn} range=${s} />
		`}
	<//>`;if(!i)return a`${f}<${re} of=${o} />`;let h=m=>({value:D(Hl(i)[m]),href:C("jobs",{queue:n,state:m})}),g=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return a`${f}
		<div class="figures">
			<${be} label="Ready" ...${h("ready")} note="wait for ${g}" />
			<${be} label="Oldest wait" value=${i.waiting_since?Bt(i.waiting_since):Ce}
				note="of those" />
			<${be} label="Delayed" ...${h("delayed")} note="are not due yet" />
			<${be} label="Running" ...${h("reserved")} note="now" />
			<${be} label="Failed" ...${h("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${be} label="Completed" ...${h("completed")} note="are kept" />
		</div>
		<div class="restraints"><${mf} queue=${i} /><${Rc} queue=${i} /></div>
		<${us} history=${l} />
		<${fs} history=${l} />
		<${Qn} polled=${r} filter=${{queue:n}} />`}var Wl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function wf(e,t){let n=ge("jobs",e),[o,s]=J(Wl(n)),l=de(o),r=de(new AbortController),i=h=>s(l.current=h);async function u(h,g){
r.current.abort();let{signal:m}=r.current=new AbortController;for(let _=h;_.searching;){try{let y=Math.min(g-_.jobs.length,4*at),S=await kn(ge("jobs",{...e,limit:y,cursor:_.cursor??""}),m),A=new Set(_.
jobs.map(v=>v.id)),O=[..._.jobs,...S.jobs.filter(v=>!A.has(v.id))];_={of:n,jobs:O,scanned:_.scanned+S.scanned,total:S.total,cursor:S.next_cursor,requests:_.requests+1,searching:S.next_cursor!==null&&O.
length<g}}catch(y){_={...l.current,searching:!1,problem:tt(y)}}if(m.aborted)return;i(_)}}Le(()=>{i(Wl(n));let h=Nr(async(g,m)=>{let{jobs:_,requests:y,searching:S,cursor:A,problem:O}=l.current,v=y<=1&&
!S&&(A===null||_.length>=at||!!O),P=Math.max(_.length,Ts().rows??0,at);(m||v&&!Uo(t.current))&&await u(Wl(n),P)},Ee*1.5);return()=>{h(),r.current.abort()}},[n]);let f=o.of===n?o:Wl(n);return Rr(f.searching&&
f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),ml({rows:f.jobs.length+at}),u(l.current,f.jobs.length+at)},stop(){r.current.abort(),i({...l.current,searching:!1})}}}var Bh={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function yf({params:e,overview:t}){let{queue:n,state:o,reason:s,group:l}=e,r=Object.
keys(e).filter(P=>P!=="queue"&&P!=="state"),{data:i}=U(n?me("queues",n):"",Ee),u=n?i?.queue===n&&Hl(i):t.jobs,f=o==="failed"&&!s&&Gr(e),h=Gr(e)?{...e,state:""}:{queue:n,reason:s},g=Jn(f||s?h:void 0),m=de(
null),_=wf(e,m),y=cn(g.data?.reasons.find(({key:P})=>P===s)?.label??""),S=vl(e,y).filter(({key:P})=>P!=="state"),A=n&&i&&a`<${Il} queue=${i} unserved=${t.unserved} />`,O=r.length===0&&u,v=_.jobs.some(
P=>P.waits_for==="group_hold");return a`<${ce} title="Jobs" above=${n&&[n,C("queue",{name:n})]} badge=${A}>
			${n&&l&&t.limits&&a`<${Qr} queue=${n} group=${l} held=${v} />`}
			<${Oc} filter=${e} reason=${y} />
		<//>
		<${zh} queue=${n} />
		<${Pc} filter=${e} reloadedAt=${t.reloaded_at} />
		${S.length>0&&a`<div class="chips">
			${S.map(({key:P,label:T,value:G})=>a`<a class="chip" href=${_e({[P]:""})} title=${G}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${T}</span>
				<bdi>${G}</bdi>
				<${Dt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${_e({state:"",reason:""})} aria-current=${!o}>
				All <span>${O&&D(Object.values(O).reduce((P,T)=>P+T))}</span>
			</a>
			${Object.entries(An).map(([P,T])=>a`
				<a aria-current=${P===o} href=${_e({state:P,reason:P==="failed"?s:""})}>
					${T} <span>${O&&D(O[P])}</span>
				</a>
			`)}
		</nav>
		${f&&(g.data?.reasons.length??0)>1&&a`
			<${Qn} polled=${g} filter=${e} most=${4} />
		`}
		<div ref=${m}><${Uh} results=${_} state=${o} narrowed=${r.length>0} /></div>`}function zh({queue:e=""}){let[t,n]=J(e),[o,s]=J(!1);kt(()=>n(e),[e]);let l=U(o?ge("queues",{match:t.trim(),order:"load",
limit:20}):"",ot);function r(i){i.preventDefault();let{field:u,words:f}=i.target;Vo(_e({queue:t.trim(),...f.value.trim()&&{[u.value]:f.value.trim()}})),f.value=""}return a`<form class="search" role="search" onSubmit=${r}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(Bh).map(([i,u])=>a`<option value=${i}>${u}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${l.data?.queues.map(i=>a`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var Vh=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function Uh({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:l,scanned:r,total:i,requests:u,problem:f}=e,h=[{title:"Job",cell:_=>a`<${Gh} job=${_} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:_=>a`<a class="quiet" href=${_e({queue:_.queue})}>${_.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:_=>Qo(_)?`${_.attempts}/${Qo(_)}`:_.attempts},{title:Vh.get(t)??"When",style:"number w7 muted",cell:_=>a`<${Be} at=${_.ended_at??_.reserved_at??
_.due_at??_.pushed_at} />`},nt()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:_=>a`<${wl} job=${_} inRow />`}],g=u>0&&l!==null,m=n?`${K(o.length,"job")} found in ${D(r)} of ${D(Math.
max(i,r))}`:`${D(o.length)} of ${D(i)}`;return a`<${W}>
		${f&&(tt(f).status===404?a`<${se} title="No queue has this name">
				Look in <a href=${_e({queue:""})}>all queues</a>, or see <a href=${C("queues")}>their names</a>.
			<//>`:a`<${ae} tone="bad">${pe(f.message)}<//>`)}
		${n&&g&&a`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${m}</span>
			<progress aria-label="Searched" value=${Math.min(r/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&a`
			<${Qe} label="Jobs" columns=${h} rows=${o} id=${_=>_.id} />
			<footer>
				<span>${g?m:K(o.length,"job")}</span>
				${g&&a`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${u===0&&!f&&a`<div class="loading"></div>`}
		${o.length===0&&l===null&&a`<${Qh} state=${t} narrowed=${n} />`}
	<//>`}function Gh({job:e,withState:t}){let n=Et(()=>fc(e.payload),[e.payload]),o=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${Gn(e.waits_for)}`;return a`<div class="with-badge">
			<a class="row" href=${At(e)}>${e.name?a`<${un} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&a`<${bl} job=${e} />`}
			${e.original_id!==e.id&&a`<${We}>Retried<//>`}
		</div>
		${n&&a`<p class="arguments">${n}</p>`}
		${(e.group||o)&&a`<p class="grouped muted">
			${e.group&&a`<a class="tag" href=${_e({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${o}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&a`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${cn(e.reason)}</p>
		`}`}var Jh=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs that were pushed with a delay, or wait for their next attempt, show her\
e."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function Qh({state:e,narrowed:t}){if(t)return a`<${se} title="No job matches">
			${e?a`Remove a filter, or <a href=${_e({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=Jh.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return a`<${se} title=${n}>${o}<//>`}function xf({params:{prefix:e,from:t},overview:n}){return n.locks?a`<${ce} title="Locks"><${qt} label="Name begins with" param="prefix" value=${e} /><//>
		<${Kh} />
		<${Yh} prefix=${e} from=${t} />`:a`<${ce} title="Locks" />
			<${W}>
				<${se} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${C("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var vf=.9;function Kh(){let{data:e}=U("kv",Ee);if(!e)return a`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:l}=e,r=Object.entries({locks:t,values:n}).map(
([u,f])=>({name:u,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${rn(f.bytes)} of ${rn(o.bytes)}`})),i=`of at most ${En(o.keys)}`;return a`${r.map(({name:u,share:f})=>f>=vf&&a`<${ae} tone="warn">
			<b>The space for ${u} is ${xs(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${be} label="Locks held" value=${D(t.keys)} note=${i} />
			<${be} label="Waiting for a lock" value=${D(s)} note="calls on this node" />
			<${be} label="Locks taken" value=${D(l.acquired)}
				note="so far; ${En(l.forced)} freed by force" />
			<${be} label="Values" value=${D(n.keys)} note=${i} />
			${r.map(({name:u,share:f,note:h})=>a`<${be} label="Space used by ${u}"
				value=${xs(f)} note=${h} tone=${f>=vf?"warn":void 0} />`)}
		</div>`}function Yh({prefix:e,from:t}){let n=U(ge("locks",{prefix:e,cursor:t,limit:at}),Ee),o=Jo();if(!n.data)return a`<${W}><${re} of=${n} /><//>`;let{locks:s,cursor:l,now:r}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:u})=>a`<${e$} name=${u} />`},{title:"Holder",style:"holder",cell:({name:u,origin:f,node:h,owner:g,holder:m})=>a`<${t$} origin=${f} />
				<p class="muted" title="Owner ${g}">on <bdi>${o(h)}</bdi>, owner <bdi>${g}</bdi></p>
				<${n$} state=${m} name=${u} />`},Oi("Held for","w7",({since:u})=>a`
			<time datetime=${u} title="Since ${Xe(xe(u))}">${Bt(u)}</time>
		`),Oi("Expires","w9",u=>a`<${o$} lock=${u} at=${r} />`),Oi("Fence","w8 muted",({fence:u})=>a`<span title="Fencing number ${u}">${u}</span>`),nt()&&{title:"Actions",style:"buttons w6",cell:u=>a`<${s$} lock=${u} />`}];
return a`<div class="locks"><${W}>
		${s.length===0?a`<${Zh} prefix=${e} paged=${!!(t||l)} />`:a`<${Qe} label="Locks" columns=${i} rows=${s}
				id=${u=>u.name} />`}
		${(t||l)&&a`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&a`<a class="button" href=${_e({from:""})}>First</a>`}
				${l&&a`<a class="button" href=${_e({from:l})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Oi(e,t,n){return{title:e,style:`number ${t}`,cell:o=>a`<p class="repeated">${e}</p>${n(o)}`}}function Zh({prefix:e,paged:t}){return t?a`<${se} title="No lock on this page">They were released, or have expired.<//>`:
e?a`<${se} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${_e({prefix:""})}>all locks</a>.
		<//>`:a`<${se} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Sf="laravel_unique_job:",Xh=[[Sf,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function e$({name:e}){let[t,n]=Xh.find(([s])=>e.
includes(s))??[];if(!t)return a`<bdi>${Bl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return a`<bdi><span class="muted">${Bl(o)}</span>${Bl(e.slice(o.length))}</bdi>
		<a class="tag" href=${_e({prefix:o,from:""})}>${n}</a>`}function Bl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>a`${t}<wbr />`)}function t$({origin:e}){if(!e)return a`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?At(e):t==="schedule"&&C("schedule",{name:n}),l=a`<${un} name=${n||o} />`;return a`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?a`<a href=${s}>${l}</a>`:l}
	</div>`}var kf={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: it is a page of php-fpm, or took the lock over HTTP."}};function n$({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=kf[e]??kf.unknown,l=e==="ended"&&t.includes(Sf);return a`<p class="holder-state" title=${s}><${We} tone=${l?"calm":o}>${n}<//></p>`}function o$({lock:{expires_in:e,
tied:t},at:n}){let o=xe(n)+(e??0),s=o-an()<1?"now":`in ${xt(o-an())}`;return a`${e!==null&&a`<span title=${Xe(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&a`<p class="muted">or with its job</p>`}`}function s$({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let r=await De("POST","locks/force-release",{name:e,fence:n});return r.
ok?{text:"Released the lock."}:r.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},l=a`<b><bdi>${Bl(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return a`<${_t} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",l]} />`}var l$=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Tf=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Mf=e=>U(ge("history/names",{range:e}),Ie*2),Pf=(e,t)=>t?gt(e.done*60/t):
Ce,Cf=({done:e,failed:t})=>t?`${gt(Math.round(t*1e3/(e+t))/10)}%`:Ce;function Ef({params:e,overview:t}){let n=Ln(e),o=Mf(n),s=l$.find(_=>_===e.order)??"done",l=Vn(e),{rows:r=[],other:i=null,seconds:u=0}=o.
data??{},f=r.filter(_=>Go(_.name||_.queue,e.match)).sort((_,y)=>(y[s]??-1)-(_[s]??-1));i&&!e.match&&f.push(i);let h=(_,y,S)=>({title:_,order:y,style:`number w7 ${S}`,cell:A=>Pe(A[y])}),g=[{title:"Name",
cell:_=>_===i?a`<span class="muted">All others</span>`:a`<a class="row"
						href=${C("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?a`<${un} name=${_.name} />`:a`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:_=>D(_.done)},{title:"A minute",style:"number w6 large",cell:_=>Pf(_,u)},{title:"Failed",order:"failed",style:"number w6",cell:_=>_===i?D(_.
failed):a`<${On} n=${_.failed} tone="bad" label="failed"
					href=${C("jobs",{state:"failed",...Tf(_)})} />`},{title:"Share",style:"number w5 large muted",cell:Cf},h("Wait p50","wait_p50","large"),h("Wait p95","wait_p95","medium"),h("Run p50","run_p50","me\
dium"),h("Run p95","run_p95","small")],m=e.match?"No job has had such a name":`No jobs in the last ${n}`;return a`<${ce} title="Names">
			<${qt} label="Find a name" value=${e.match} />
			<${Dn} range=${n} />
		<//>
		${!t.names&&a`<${ae} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${W}>
			${!o.data&&a`<${re} of=${o} />`}
			${o.data&&f.length===0&&a`<${se} title=${m}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&a`
				<${Qe} label="Names" columns=${g} order=${s} rows=${f.slice(l,l+at)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${Un} from=${l} total=${f.length} />
			`}
		<//>`}function Af({params:e}){let{name:t="",queue:n=""}=e,o=Tf(e),s=Ln(e),l=cs(s,o),r=Jn(o),{data:i}=Mf(s),u=i?.rows.find(h=>h.name===t&&(t||h.queue===n)),f=["Names",C("names",{range:e.range})];return a`<${ce} title=${t||
`Unnamed in ${n}`} above=${f}>
			<a class="button" href=${C("jobs",o)}>Show its jobs</a>
			<${Dn} range=${s} />
		<//>
		<div class="figures">
			<${be} label="Done" value=${u?D(u.done):Ce}
				note="${u&&i?Pf(u,i.seconds):0} a minute"
				href=${C("jobs",{state:"completed",...o})} />
			<${be} label="Failed" value=${u?D(u.failed):Ce}
				note=${u?.failed?`${Cf(u)} of those that ended`:`in the last ${s}`}
				tone=${u?.failed?"bad":void 0} href=${C("jobs",{state:"failed",...o})} />
			<${be} label="Wait p50" value=${Pe(u?.wait_p50??null)} note="half start sooner" />
			<${be} label="Wait p95" value=${Pe(u?.wait_p95??null)} note="1 in 20 waits longer" />
			<${be} label="Run p50" value=${Pe(u?.run_p50??null)} note="half are quicker" />
			<${be} label="Run p95" value=${Pe(u?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${us} history=${l} backlog=${!1} />
		<${fs} history=${l} />
		<${Qn} polled=${r} filter=${o} />`}var r$=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],i$=["failed","requests","p50","p95"],Of=5;function Nf({params:e}){let{since:t="1h",route:n=""}=e,o=U(ge("pages",{since:t,
route:n}),["reload","1h"].includes(t)?Ee:ot),{data:s}=o,l=n?["Pages",C("pages",{since:e.since})]:void 0,r=a`<${ce} title=${n||"Pages"} above=${l}>
		${!n&&a`<${qt} label="Find a route" value=${e.match} />`}
		<${zn} label="Time range" options=${r$} param="since" value=${t} />
	<//>`;return s?a`${r}
		${s.missing.map(({node:i,reason:u})=>a`<${ae} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${pe(u)}
		<//>`)}
		<${Ff} sums=${s.total} label="Requests" note="since ${Xe(xe(s.since))}" />
		<${a$} pages=${s} params=${e} />
		${s.errors.length>0&&a`<${c$} errors=${s.errors.filter(i=>Df(i,e))} />`}
		<${f$} range=${u$(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&a`<${d$} nodes=${s.nodes} />`}`:a`${r}<${re} of=${o} />`}function Rf({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${K(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return a`<${Ff} sums=${e} label="Pages" note=${t} href=${C("pages")} />`}function*Lf({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:l,missing:r}){let i=C("pages",{since:"reload"}),u=`in the last ${e/60} minutes`;if(o>0){let f=o<n?D(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${D(
n)} of ${K(t,"page")} failed ${u}.`,advice:`${f} of them since the last reload${l?`, most often ${Ni(l)}`:""}.`}}else if(s>0){let f=`${K(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${u}.`}}else if(n>0){let f=`${K(n,"page")} failed ${u}.`;yield{tone:"calm",href:C("pages"),text:f,advice:"None has since the last reload."}}if(r.length>0){let f=`\
The pages of ${K(r.length,"node")} are not counted here.`;yield{tone:"calm",href:C("pages"),text:f,advice:pe(r[0].reason)}}}var Ni=({method:e,route:t})=>`${e} ${t}`,Df=(e,t)=>Go(Ni(e),t.match),qf=({failed:e,
requests:t})=>e?xs(e/t):Ce;function Ff({sums:e,label:t,note:n,href:o}){return a`<div class="figures four">
		<${be} label=${t} value=${D(e.requests)} note=${n} href=${o} />
		<${be} label="Failed pages" value=${D(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${qf(e)} of them`:"no 5xx"} href=${o} />
		<${be} label="Page time p50" value=${Pe(e.p50)} note="half are quicker" href=${o} />
		<${be} label="Page time p95" value=${Pe(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var jf=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>D(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?a`<b class="bad">${D(e)}</b>`:a`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:qf},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>Pe(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>Pe(e.p95)}];function Hf({
route:e}){return a`<a class="row route" href=${_e({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function a$({pages:{routes:e,other:t},params:n}){let o=i$.find(i=>i===n.order)??"failed",s=Vn(n),l=e.filter(i=>Df(i,n)).sort((i,u)=>(u[o]??-1)-(i[o]??-1));t&&!n.match&&l.push({...t,method:"",route:"",
guessed:!1});let r=[{title:"Route",cell:i=>i.route?a`<${Hf} route=${i} />`:a`<span class="muted">All others</span>`},...jf];return a`<${W}>
		${l.length===0&&a`<${se} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${l.length>0&&a`
			<${Qe} label="Routes" columns=${r} order=${o} rows=${l.slice(s,s+at)}
				id=${i=>`${i.guessed} ${Ni(i)}`} />
			<${Un} from=${s} total=${l.length} />
		`}
		${l.some(i=>i.guessed)&&a`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function c$({errors:e}){let[t,n]=J(!1),o=de(null),s=de(e);if(Uo(o.current)||(s.current=e),e.length===0)return null;let l=e.length>Of&&a`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${D(e.length)}`}
	</button>`;return a`<${W} title="Latest errors" aside=${l}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,Of)).map(r=>a`<li>
				<div>
					<${We} tone="bad">${r.status}${r.status<500&&", cut off"}<//>
					<${Hf} route=${r} />
					<span class="muted"><${Be} at=${r.at} /> on <bdi>${r.node}</bdi></span>
				</div>
				<p class=${r.message?"":"muted"}>${r.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function u$(e){let t=(an()-xe(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function f$({range:e,route:t}){let n=U(ge("history/pages",{range:e,route:t}),e==="hour"?Ie*2:ot),{data:o}=n,s=Et(
()=>o&&Pi(o,o.requests),[o]);if(!o||!s)return a`<div class="plots absent"><${re} of=${n} /></div>`;let l={times:s.times,marks:o.marks},r=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),
filled:!0},{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return a`<div class="plots">
		<${Sn} ...${l} title="Pages a minute" lines=${r} format=${gt} tick=${En} />
		<${Sn} ...${l} title="Page time" lines=${i} format=${Pe} tick=${Pe} log />
	</div>`}function d$({nodes:e}){let t=[{title:"Node",cell:n=>a`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>a`<${Be} at=${n.since} />`},...jf.map(n=>({...n,order:void 0}))];
return a`<${W} title="By node">
		<${Qe} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var m$=4;function Wf({overview:e}){let t=U("doctor",ot),n=U("notices",ot),[o,s]=J(!1),l=h$(e,n.data?.open??[],t.data?.findings??[]),r=l.filter(({tone:y})=>y!=="calm"),i=Math.min(Math.max(r.length,2),m$),
u=r[0]?.tone??"good",f=r.length?`${K(r.length,"thing needs","things need")} attention`:"All is well",h=K(e.nodes.total,"node"),g=K(e.queues.total,"queue"),m=K(e.processes.total,"worker process","worke\
r processes"),_=(o?l:l.slice(0,i)).map(({tone:y,text:S,advice:A,href:O})=>a`<li class=${y}>
		<p>${O?a`<a href=${O}>${S}</a>`:a`<b>${S}</b>`} <span class="muted">${A}</span></p>
	</li>`);return a`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${u}><${Dt} name=${u} />${f}</h2>
			<div class="aside">${h} · ${g} · ${m}</div>
		</header>
		${l.length>0&&a`<ul>${_}</ul>`}
		${l.length>i&&a`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":p$(r.length-i,l.length-Math.max(r.length,i))}
			</button>
		</footer>`}
	</section>`}function p$(e,t){return`Show ${[e>0&&`${e} more`,t>0&&K(t,"hint")].filter(Boolean).join(", and ")}`}function h$(e,t,n){let o=[...$$(e),...g$(e,t),..._$(e.notes,n)],s=["bad","warn","calm"];
return[...Lf(e.pages),...o].sort((l,r)=>s.indexOf(l.tone)-s.indexOf(r.tone))}function*$$({nodes:e,ready:t,reason:n,names:o}){let s=C("cluster");e.leader?t||(yield{tone:"bad",href:s,text:"This node is \
not ready.",advice:pe(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voters are up."};let l=e.leader?"The others go on without it. Start it\
 again, or replace it.":"Start it again.";for(let r of e.down)yield{tone:"bad",href:s,text:`Node ${r} is down.`,advice:l};for(let r of o?e.silent:[])yield{tone:"warn",href:s,text:`Node ${r} does not a\
nswer.`,advice:"It may hang, or be overloaded."}}function*g$({unserved:e,schedules:t,queues:n,jobs:o},s){for(let l of e)yield{tone:"warn",href:C("queue",{name:l}),text:`No worker takes the jobs of ${l}\
.`,advice:"Add the queue to a [[worker]], and reload the configuration."};for(let l of t.failing)yield{tone:"warn",href:C("schedule",{name:l}),text:`The schedule ${l} is failing.`,advice:"Its runs sho\
w why."};for(let l of t.paused_names)yield{tone:"warn",href:C("schedule",{name:l}),text:`The schedule ${l} is paused.`,advice:"Its slots get no job until you resume it."};for(let{kind:l,subject:r,text:i}of s){
let u={tone:"warn",text:pe(i)};if(l==="wait"&&!e.includes(r)){let f=n.limited.find(({queue:h})=>h===r);yield{...u,href:C(r?"queue":"queues",{name:r}),advice:f?`Its jobs wait for ${Gn(f.waits_for)}, so\
 more processes would not help.`:"Give its worker more processes, or look for slow jobs."}}else if(l==="failures")yield{...u,href:C("jobs",{state:"failed",queue:r}),advice:o.failed?"Mend the cause, th\
en retry them.":"None of them is left."};else if(l==="schedule_missed"){let f=C(r?"schedule":"schedules",{name:r}),g=(r?t.missed.includes(r):t.missed.length>0)?"Back-fill it, if that work is still nee\
ded.":"It goes on with its next slot.";yield{...u,href:f,advice:g}}}if(o.failed>0){let l=`${K(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:C("jobs",{state:"failed"}),text:l,advice:"\
Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[l]=n.paused;yield{tone:"calm",href:C("queue",{name:l}),text:`The queue ${l} is paused.`,advice:"Its jobs wait until you resume i\
t."}}else if(n.paused_total>1){let l=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{tone:"calm",href:C("queues"),text:`${K(n.paused_total,"queue")} are paused:`,advice:l}}}var If=/^(?:member .* cannot be reached|process \d+ is not ready|no worker )/;
function*_$(e,t){for(let{check:n,level:o,text:s,advice:l}of t)if(!(o==="ok"||/^queues?\b/.test(n)||n==="failed pages")&&!(If.test(s)||l==="do what the line says"))if(n==="node")yield{tone:o==="problem"?
"bad":"warn",text:pe(s),advice:pe(l)};else{let r=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:r,advice:`${s}. ${pe(l)}`}}for(let n of e.filter(o=>!If.test(o))){let[
,o=n,s=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(l=>l.text.startsWith(o)&&l.text!==n)||(yield{tone:"warn",text:pe(o),advice:pe(s)})}}function Bf({params:e,overview:t}){let n=Ln(e),o=cs(n),s=U(n==="hour"?"":"history?range=hour",Ee*5),l=o.data?.step===10?o.data:s.data,r=U("queues?order=load&limit=6",Ee*2),i=Jn({}),{jobs:u,oldest:f,processes:h}=t;
return a`<${ce} title="Overview"><${Dn} range=${n} /><//>
		<${Wf} overview=${t} />
		<div class="figures">
			<${be} label="In" value=${gt(jl(l,"pushed"))}
				note="jobs a minute" href=${C("names")} />
			<${be} label="Done" value=${gt(jl(l,"done"))}
				note="jobs a minute" href=${C("jobs",{state:"completed"})} />
			<${be} label="Ready" value=${D(u.ready)}
				note="and ${D(u.delayed)} delayed" href=${C("jobs",{state:"ready"})} />
			<${be} label="Oldest wait" value=${f?Bt(f.since):Ce}
				note=${f?`in ${f.queue}`:u.ready?"all are paused or parked":"no job waits"}
				href=${f?C("queue",{name:f.queue}):C("queues")} />
			<${be} label="Running" value=${D(u.reserved)}
				note="on ${K(h.total,"process","processes")}" href=${C("workers")} />
			<${be} label="Failed" value=${D(u.failed)} tone=${u.failed?"bad":void 0}
				note="${gt(jl(l,"failed"))} more a minute" href=${C("jobs",{state:"failed"})} />
		</div>
		<${Rf} pages=${t.pages} />
		<${us} history=${o} />
		<div class="halves">
			<${Qn} polled=${i} />
			<${W} title="Fullest queues" aside=${a`<a href=${C("queues")}>All queues</a>`}>
				${!r.data&&a`<${re} of=${r} />`}
				${r.data?.total===0&&a`<${Ei} />`}
				${!!r.data?.total&&a`
					<${Ai} queues=${r.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${fs} history=${o} />`}function zf({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=U(t?me("schedules",e,"missed"):"",Ie),[s,l]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!l)return null;let r=K(o.slots.length,
"slot"),i=s===l?`of ${Xe(xe(s))}`:`from ${Xe(xe(s))} to ${Xe(xe(l))}`,u=async()=>{let{ids:g}=await De("POST",ge(me("schedules",e,"backfill-missed"),{from:s,to:l}));return{text:`Pushed ${K(g.length,"jo\
b")} of ${e}.`}},f=[`Back-fill ${r} of ${e}?`,`Each slot ${i} gets a job, the oldest first.`,"Cancel"],h=a`<${_t} verb="Back-fill ${r}" act=${u} ask=${f} style="primary" />`;return a`<${W} title="Missed slots" aside=${nt()&&
h}>
		<p class="inside">
			${o.more?"The first ":""}${r} ${i} got no job: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var Vf=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Uf({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Ri=e=>!!(e.failing_since||e.refused||e.uncomputable);function Gf({
schedule:e}){return e.paused?a`<${We} tone="warn">Paused<//>`:Ri(e)&&a`<${We} tone="bad">Failing<//>`}function Jf({schedule:{name:e,queue:t,paused:n},style:o}){return a`<${_t} verb="Run now" of=${e} act=${async()=>{
let{id:l}=await De("POST",me("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:At({queue:t,id:l})}}} style=${o??"primary"} />
		<${Ms} kind="schedules" name=${e} paused=${n} style=${o} />`}function Qf({upcoming:e,name:t}){let n=e?.schedules.find(l=>l.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${K(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((l,r)=>l==="1"?`M${r} 0h1v1h-1z`:"").join("");return a`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Kf({upcoming:e}){let t=e?[32,64].map(n=>`${Ss(e.from+n*e.step)} ${dl()}`):[];return a`<span class="hours">${["Now",...t,"+24 h"].map(n=>a`<span>${n}</span>`)}</span>`}function Yf({params:e}){
let t=U("schedules",Ie),n=U("schedules/upcoming",ot*4),o=Vn(e),s=(t.data?.schedules??[]).filter(u=>Go(u.name,e.match)).sort((u,f)=>Number(Ri(f)||f.paused)-Number(Ri(u)||u.paused)),r=[{title:"Schedule",
cell:u=>a`<div class="with-badge">
					<a class="row" href=${C("schedule",{name:u.name})}>${u.name}</a>
					<${Gf} schedule=${u} />
				</div>
				<p class="arguments">${Uf(u)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:u})=>{let[f,h]=Vf.get(u?.outcome??"")??[Ce,"faint"];return a`<span class=${h}>${f}</span>
			${u&&a`<p class="muted"><${Be} at=${u.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:u=>a`<${Be} at=${u.next_at} />`},{title:a`<${Kf} upcoming=${n.data} />`,style:"quarter medium",cell:u=>a`<${Qf} upcoming=${n.
data} name=${u.name} />`},nt()&&{title:"Actions",style:"buttons w11 medium",cell:u=>a`<${Jf} schedule=${u} style="small" />`}],i=e.match?"No schedule has such a name":"No schedules yet";return a`<${ce} title="Schedules"><${qt} label="Find a schedule" value=${e.
match} /><//>
		<${W}>
			${!t.data&&a`<${re} of=${t} />`}
			${t.data&&s.length===0&&a`<${se} title=${i}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${s.length>0&&a`
				<${Qe} label="Schedules" columns=${r} rows=${s.slice(o,o+at)}
					id=${u=>u.name} />
				<${Un} from=${o} total=${s.length} />
			`}
		<//>`}function Zf({params:{name:e=""}}){let t=U("schedules",Ie),n=U(me("schedules",e,"history"),Ee*2),o=U(`${me("schedules",e,"next")}?limit=5`,Ie),s=U("schedules/upcoming",ot*4),l=Jo(),r=t.data?.schedules.
find(m=>m.name===e),i=r&&a`<${Gf} schedule=${r} />`,u=a`<${ce} title=${e} above=${["Schedules",C("schedules")]} badge=${i}>
		${r&&a`<${Jf} schedule=${r} />`}
	<//>`;if(!r)return a`${u}<${re} of=${t.data?n:t} />`;let f=n.data?.runs,h=[["Rule",a`<code>${Uf(r)}</code>`],["Queue",a`<a href=${C("jobs",{queue:r.queue})}>${r.queue}</a>`],["Fired",D(r.fired)],["Fa\
iled",r.failed>0&&D(r.failed)],["Failing since",r.failing_since&&Xe(xe(r.failing_since))],["Skipped",r.skipped>0&&`${D(r.skipped)}, because a run was not over`],["Missed",r.last_missed_at&&`${D(r.missed)}\
, the last ${fl(r.last_missed_at)}: ${r.missed_reason}`]],g=o.data?.next.map(m=>[Xe(xe(m)),a`<${Be} at=${m} />`])??[];return a`${u}
		${(r.refused||r.uncomputable)&&a`<${ae} tone="bad">${pe(r.refused||r.uncomputable)}<//>`}
		${r.paused&&a`<${ae} tone="warn"><b>This schedule is paused.</b> Its slots get no job.<//>`}
		<${zf} schedule=${r} />
		<div class="job">
			<${W} title="Runs">
				${!f&&a`<${re} of=${n} />`}
				${f?.length===0&&a`<${se} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!f?.length&&a`<ol class="timeline">
					${f.map((m,_)=>a`
						<${b$} key=${m.job} run=${m} queue=${r.queue} nameOf=${l} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${W} title="Details"><${fn} rows=${h} /><//>
				<${W} title="The next 24 hours">
					<div class="inside">
						<${Qf} upcoming=${s.data} name=${e} />
						<${Kf} upcoming=${s.data} />
					</div>
					<${fn} rows=${g} />
					${o.data?.next.length===0&&a`<${se} title="No further run">
						${r.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function b$({run:e,queue:t,open:n,nameOf:o}){let[s,l]=Vf.get(e.outcome)??[e.outcome,"calm"],r=e.started_at??e.slot,i=[e.ended_at&&`after ${Pe(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return a`<li class="event-${l}">
		<header>
			<h3>
				<a class="row" href=${At({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${r&&a`<span class="muted">${Xe(xe(r))}</span>`}
		</header>
		${e.outcome!=="ok"&&a`<${As} text=${e.reason||e.cut_off} open=${n} />`}
		<${zr} text=${e.output} open=${n} />
	</li>`}var Li=`pogod wanted ${location.pathname}`,w$=10*6e4;function y$(e){$o(t=>t.setItem(Li,`${Date.now()} ${e}`))}function v$(){let[,e,t=""]=/^(\d+) (.*)$/.exec($o(n=>n.getItem(Li))??"")??[];return $o(n=>n.
removeItem(Li)),Date.now()-Number(e)<w$?t:""}function Xf({address:{view:e,params:t},onDone:n}){let[o,s]=J({busy:!1,refusal:""});async function l(i){s({busy:!0,refusal:""});try{await Ha(i),await n();let u=v$();
e==="sign-in"&&po(t.view?`#/${t.view}`:u||C(""))}catch(u){s({busy:!1,refusal:pe(tt(u).message)})}}Le(()=>{e!=="sign-in"&&y$(C(e,t))},[e,t]),Le(()=>{e!=="sign-in"||!t.code||(po(C("sign-in",{view:t.view})),
l({code:t.code}))},[t.code]);function r(i){i.preventDefault();let u=new FormData(i.target).get("token");o.busy||l({token:String(u).trim()})}return a`<main class="alone" aria-busy=${o.busy}>
		<img src=${qr} alt="" width="36" height="36" />
		<${ce} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&a`<${ae} tone="bad">${o.refusal}<//>`}</div>
		${He.tokens&&a`<form onSubmit=${r}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${He.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!He.tokens&&a`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${ul()&&!o.busy&&a`<p><a href=${C("")}>Go on as ${He.name}</a></p>`}
	</main>`}var Zn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function k$({view:e,params:t}){return new Map([["pages",Zn("since","route","match","order","from")],["jobs",Ec],["queues",Zn("match","order","from")],
["names",Zn("match","order","from","range")],["name",Zn(t.name?"name":"queue","range")],["batches",Zn("match","from")],["schedules",Zn("match","from")],["locks",Zn("prefix","from")],["channels",Zn("ap\
p","match")]]).get(e)}function x$(e){let t=k$(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,
why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s==="")return{name:o,why:"is empty"};let l=t[o];if(l&&!l.includes(s))return{name:o,
why:`must be ${l.join(" or ")}`}}}function ed({address:e,children:t}){let n=x$(e);return n?a`<${ce} title="Not understood" />
		<${W}><${se} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${_e({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${C("")}>begin at the overview</a>.
		<//><//>`:t}var ds=e=>e.max_processes>e.processes;function td(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(ds):[]}function nd({scaling:e,range:t}){let n=U(ge("history/processes",{range:t}),t==="hour"?Ie*2:ot),{data:o}=n;return o?a`<div class="plots">
		${e.map(s=>a`<${S$} key=${s.host} of=${s} history=${o} />`)}
	</div>`:a`<div class="plots absent"><${re} of=${n} /></div>`}function S$({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let l=Et(()=>{let i=s.hosts.find(({name:g})=>g===e);if(!i)return;
let u=Mi(i.processes,i.processes.length),f=i.processes.map((g,m)=>s.from+m*s.step).slice(u),h=[{label:"Processes",colour:"accent",values:i.processes.slice(u),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(u)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:h}},[s,n,o]),r=i=>Number.isInteger(i)?String(
i):"";return l&&a`<${Sn} ...${l} title=${t} marks=${s.marks} format=${gt} tick=${r} />`}function od({params:e}){let t=U("nodes",Ee),n=t.data?.nodes,o=td(n?.find(l=>l.self)?.report),s=Ln(e);return a`<${ce} title="Workers">${o.length>0&&a`<${Dn} range=${s} />`}<//>
		${!n&&a`<${re} of=${t} />`}
		${n?.map(l=>a`
			${n.length>1&&a`<h2 class="part">${Ps(l)}</h2>`}
			${l.self&&o.length>0&&a`<${nd} scaling=${o} range=${s} />`}
			<${T$} key=${l.id} node=${l} />
		`)}`}function T$({node:e}){let{report:t}=e;if(!t)return a`<${ae} tone=${e.up?"warn":"bad"}>
			${e.up?pe(e.error):`Node ${Ps(e)} is down.`}
		<//>`;let n=t.workers.filter(s=>s.processes>0),o=t.workers.filter(s=>s.processes===0).flatMap(s=>s.list);return a`
		${n.length===0&&a`<${W}>
			<${se} title="No workers here">
				Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
				and run <code>pogod config reload</code>.
			<//>
		<//>`}
		<div class="workers">
			${n.map(s=>a`<${P$} key=${s.name} worker=${s} />`)}
		</div>
		<${E$} report=${t} />
		${o.length>0&&a`<${W} title="Runs of schedules, and workers that pogod has not started">
			<${sd} label="Other processes" list=${o} />
		<//>`}
	`}var M$=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function sd({label:e,list:t}){return a`<${Qe} label=${e} columns=${[{title:"Process",style:"w\
6 muted",cell:({pid:s})=>s||Ce},{title:"Job",cell:({job:s,state:l})=>s?a`<div class="with-badge">
					<a class="row" href=${At(s)}>
						${s.name?a`<${un} name=${s.name} />`:`${s.id} of ${s.queue}`}
					</a>
					${s.attempt>1&&a`<${We} tone="warn">Attempt ${s.attempt}<//>`}
				</div>`:a`<span class="muted">${M$.get(l)??l}</span>`},{title:"Running",style:"number w6",cell:({job:s})=>s&&Bt(s.since)},{title:"Stack",style:"buttons to-stack",cell:({job:s})=>s&&a`<a aria-label="Stack of job ${s.
id}"
				href=${C("job",{queue:s.queue,id:s.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${s=>`${s.pid} ${t.indexOf(s)}`} />`}function P$({worker:e}){let t=a`${e.name} ${e.stalled&&a`<${We} tone="bad">Stalled<//>`}`,
n=Math.max(e.processes,e.list.length),o=ds(e)?` \xB7 ${ld(e)} processes`:"";return a`<${W} title=${t} aside="${e.running} of ${n} busy${o}">
		<div class="tags inside">
			${e.queues.slice(0,12).map(s=>a`<a class="tag" href=${C("queue",{name:s})}>${s}</a>`)}
			${e.queues.length>12&&a`
				<span class="muted">and ${K(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${sd} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&a`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${Be} at=${e.last_error_at} />: ${cn(e.last_error)}</p>
			</footer>
		`}
	<//>`}var ld=e=>ds(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,C$=e=>ds(e)?e.current_processes:e.processes;function E$({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} m\
ode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(l=>({...l,name:`Pool ${l.name}`}))],s=[{title:"Pages and pools",cell:l=>l.name},{title:"Busy",
style:"number w6",cell:l=>`${l.running} of ${C$(l)}`},o.some(ds)&&{title:"Processes",style:"number w7 small",cell:ld},{title:"Waiting",style:"number w6",cell:l=>D(l.queued)},{title:"Served",style:"num\
ber w8 small",cell:l=>D(l.done)},{title:"Failed",style:"number w6 small",cell:({failed:l})=>l===null?Ce:D(l)}];return o.length>0&&a`<${W}>
		<${Qe} label="Pages and pools" columns=${s} rows=${o}
			id=${l=>l.name} />
	<//>`}var A$=new Map([["",[Bf,""]],["pages",[Nf,"pages","route"]],["queues",[gf,"queues"]],["queue",[bf,"queues","name"]],["jobs",[yf,"jobs"]],["job",[wc,"jobs","queue","id"]],["names",[Ef,"names"]],["name",
[Af,"names","name","queue"]],["batches",[lc,"batches"]],["schedules",[Yf,"schedules"]],["schedule",[Zf,"schedules","name"]],["locks",[xf,"locks"]],["workers",[od,"workers"]],["channels",[rc,"channels"]],
["cluster",[ic,"cluster"]]]);function O$(){let e=Wa(),[t,n]=J({}),o=de(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await Pr()})}catch(l){let r=tt(l);n(i=>({data:[401,403].includes(r.
status)?void 0:i.data,problem:r})),setTimeout(s,Ie)}o.current=!1}}return Le(()=>{s(),mo.addEventListener("refused",s),addEventListener("storage",s)},[]),t.data?!ul()||e.view==="sign-in"?a`<${Xf} address=${e} onDone=${s} />`:
a`<${N$} address=${e} onSignOut=${s} />`:a`<main class="alone" aria-busy=${!t.problem}><${re} of=${t} /></main>`}function N$({address:e,onSignOut:t}){let{view:n,params:o}=e,s=U("overview",Ee),{data:l,
problem:r}=s;Le(()=>l&&za(l.at),[l]),Ja(),L$();let[i,u,...f]=A$.get(n)??[D$,"none"],h=JSON.stringify([n,f.map(y=>o[y])]),g=Ga(e,h),m=l&&!r&&!l.nodes.leader&&n!==""&&n!=="cluster",_=l?a`<${R$} key=${h}>
			<${ed} address=${{view:n,params:o}}><${i} params=${o} overview=${l} /><//>
		<//>`:a`<${re} of=${s} />`;return a`<button class="skip" onClick=${()=>g.current?.focus()}>Skip to the content</button>
		<${tc} entry=${u} overview=${l} away=${!!r} onSignOut=${t} />
		<main ref=${g} tabindex="-1">
			<div role="alert">
				${l&&r&&a`<${ae} tone="bad">
					<b>${pe(r.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${m&&a`<${ae} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${_}
		</main>
		<${Xa} />`}function R$({children:e}){let[t]=qa(n=>reportError(n));return t?a`<${ae} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function L$(){kt(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),Vo(C("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function D$(){return a`<${ce} title="Not found" />
		<${W}><${se} title="No view has this address">Begin at <a href=${C("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Ma(a`<${O$} />`,document.body);
