var sl,Oe,$a,Nd,Bn,da,ga,_a,mr,Zs,ys,ba,$r,pr,hr,Od,tl={},nl=[],Rd=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,ll=Array.isArray;function Pn(e,t){for(var n in t)e[n]=t[n];return e}
function gr(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function _r(e,t,n){var o,s,l,r={};for(l in t)l=="key"?o=t[l]:l=="ref"?s=t[l]:r[l]=t[l];if(arguments.length>2&&(r.children=arguments.length>3?
sl.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(l in e.defaultProps)r[l]===void 0&&(r[l]=e.defaultProps[l]);return Xs(e,r,o,s,null)}function Xs(e,t,n,o,s){var l={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++$a,__i:-1,__u:0};return s==null&&Oe.vnode!=null&&Oe.vnode(l),l}function rl(e){return e.children}function el(e,t){this.props=e,this.context=t}function ao(e,t){if(t==null)return e.__?ao(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?ao(e):null}function Ld(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],l=Pn({},t);l.__v=t.__v+1,Oe.vnode&&Oe.vnode(l),br(e.__P,l,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??ao(t),!!(32&t.__u),s),l.__v=t.__v,l.__.__k[l.__i]=l,ka(o,l,s),t.__e=t.__=null,l.__e!=n&&wa(l)}}function wa(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),wa(e)}function ma(e){(!e.__d&&(e.__d=!0)&&Bn.push(e)&&!ol.__r++||da!=Oe.debounceRendering)&&((da=Oe.debounceRendering)||ga)(ol)}function ol(){
try{for(var e,t=1;Bn.length;)Bn.length>t&&Bn.sort(_a),e=Bn.shift(),t=Bn.length,Ld(e)}finally{Bn.length=ol.__r=0}}function ya(e,t,n,o,s,l,r,a,u,f,h){var g,m,_,y,S,N,A=o&&o.__k||nl,v=t.length;for(u=Dd(n,
t,A,u,v),g=0;g<v;g++)(_=n.__k[g])!=null&&(m=_.__i!=-1&&A[_.__i]||tl,_.__i=g,N=br(e,_,m,s,l,r,a,u,f,h),y=_.__e,_.ref&&m.ref!=_.ref&&(m.ref&&wr(m.ref,null,_),h.push(_.ref,_.__c||y,_)),S==null&&y!=null&&
(S=y),4&_.__u?(u=va(_,u,e),m.__e&&(m.__e=null)):typeof _.type=="function"&&N!==void 0?u=N:y&&(u=y.nextSibling),_.__u&=-7);return n.__e=S,u}function Dd(e,t,n,o,s){var l,r,a,u,f,h=n.length,g=h,m=0;for(e.
__k=new Array(s),l=0;l<s;l++)(r=t[l])!=null&&typeof r!="boolean"&&typeof r!="function"?(typeof r=="string"||typeof r=="number"||typeof r=="bigint"||r.constructor==String?r=e.__k[l]=Xs(null,r,null,null,
null):ll(r)?r=e.__k[l]=Xs(rl,{children:r},null,null,null):r.constructor===void 0&&r.__b>0?r=e.__k[l]=Xs(r.type,r.props,r.key,r.ref?r.ref:null,r.__v):e.__k[l]=r,u=l+m,r.__=e,r.__b=e.__b+1,a=null,(f=r.__i=
qd(r,n,u,g))!=-1&&(g--,(a=n[f])&&(a.__u|=2)),a==null||a.__v==null?(f==-1&&(s>h?m--:s<h&&m++),typeof r.type!="function"&&(r.__u|=4)):f!=u&&(f==u-1?m--:f==u+1?m++:(f>u?m--:m++,r.__u|=4))):e.__k[l]=null;
if(g)for(l=0;l<h;l++)(a=n[l])!=null&&(2&a.__u)==0&&(a.__e==o&&(o=ao(a)),Ma(a,a));return o}function va(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
va(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=ao(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function qd(e,t,n,o){var s,l,r,a=e.key,u=e.type,f=t[n],h=f!=null&&(2&f.__u)==0;if(f===null&&a==null||h&&a==f.key&&u==f.type)return n;if(o>(h?1:0)){for(s=n-1,l=n+1;s>=0||l<t.length;)if((f=t[r=s>=0?s--:
l++])!=null&&(2&f.__u)==0&&a==f.key&&u==f.type)return r}return-1}function pa(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||Rd.test(t)?n:n+"px"}function Ys(e,t,n,o,s){var l,
r;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||pa(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||pa(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")l=t!=(t=t.replace(ba,"$1")),r=t.toLowerCase(),t=r in e||t=="onFocusOut"||t=="onFocusIn"?r.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+l]=n,n?o?n[ys]=o[ys]:(n[ys]=$r,e.addEventListener(t,l?hr:
pr,l)):e.removeEventListener(t,l?hr:pr,l);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function ha(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[Zs]==null)t[Zs]=$r++;else if(t[Zs]<n[ys])return;return n(Oe.event?Oe.event(t):t)}}}function br(e,t,n,o,s,l,r,a,u,f){
var h,g,m,_,y,S,N,A,v,P,M,U,O,ee,K,ne,W=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(u=!!(32&n.__u),l=[a=t.__e=n.__e]),(h=Oe.__b)&&h(t);e:if(typeof W=="function"){g=r.length;try{if(v=t.props,
P=W.prototype&&W.prototype.render,M=(h=W.contextType)&&o[h.__c],U=h?M?M.props.value:h.__:o,n.__c?A=(m=t.__c=n.__c).__=m.__E:(P?t.__c=m=new W(v,U):(t.__c=m=new el(v,U),m.constructor=W,m.render=jd),M&&M.
sub(m),m.state||(m.state={}),m.__n=o,_=m.__d=!0,m.__h=[],m._sb=[]),P&&m.__s==null&&(m.__s=m.state),P&&W.getDerivedStateFromProps!=null&&(m.__s==m.state&&(m.__s=Pn({},m.__s)),Pn(m.__s,W.getDerivedStateFromProps(
v,m.__s))),y=m.props,S=m.state,m.__v=t,_)P&&W.getDerivedStateFromProps==null&&m.componentWillMount!=null&&m.componentWillMount(),P&&m.componentDidMount!=null&&m.__h.push(m.componentDidMount);else{if(P&&
W.getDerivedStateFromProps==null&&v!==y&&m.componentWillReceiveProps!=null&&m.componentWillReceiveProps(v,U),t.__v==n.__v||!m.__e&&m.shouldComponentUpdate!=null&&m.shouldComponentUpdate(v,m.__s,U)===!1){
t.__v!=n.__v&&(m.props=v,m.state=m.__s,m.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(C){C&&(C.__=t)}),nl.push.apply(m.__h,m._sb),m._sb=[],m.__h.length&&r.push(m),a=ao(n);break e}m.componentWillUpdate!=
null&&m.componentWillUpdate(v,m.__s,U),P&&m.componentDidUpdate!=null&&m.__h.push(function(){m.componentDidUpdate(y,S,N)})}if(m.context=U,m.props=v,m.__P=e,m.__e=!1,O=Oe.__r,ee=0,P)m.state=m.__s,m.__d=
!1,O&&O(t),h=m.render(m.props,m.state,m.context),nl.push.apply(m.__h,m._sb),m._sb=[];else do m.__d=!1,O&&O(t),h=m.render(m.props,m.state,m.context),m.state=m.__s;while(m.__d&&++ee<25);m.state=m.__s,m.
getChildContext!=null&&(o=Pn(Pn({},o),m.getChildContext())),P&&!_&&m.getSnapshotBeforeUpdate!=null&&(N=m.getSnapshotBeforeUpdate(y,S)),K=h!=null&&h.type===rl&&h.key==null?Sa(h.props.children):h,a=ya(e,
ll(K)?K:[K],t,n,o,s,l,r,a,u,f),m.base=t.__e,t.__u&=-161,m.__h.length&&r.push(m),A&&(m.__E=m.__=null)}catch(C){if(r.length=g,t.__v=null,u||l!=null){if(C.then){for(t.__u|=u?160:128;a&&a.nodeType==8&&a.nextSibling;)
a=a.nextSibling;l!=null&&(l[l.indexOf(a)]=null),t.__e=a}else if(l!=null)for(ne=l.length;ne--;)gr(l[ne])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),C.then||xa(t),Oe.__e(C,t,n)}}else l==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):a=t.__e=Fd(n.__e,t,n,o,s,l,r,u,f);return(h=Oe.diffed)&&h(t),128&t.__u?void 0:a}function xa(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(xa))}function ka(e,t,n){for(var o=0;o<
n.length;o++)wr(n[o],n[++o],n[++o]);Oe.__c&&Oe.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(l){l.call(s)})}catch(l){Oe.__e(l,s.__v)}})}function Sa(e){return typeof e!="object"||e==
null||e.__b>0?e:ll(e)?e.map(Sa):e.constructor!==void 0?null:Pn({},e)}function Fd(e,t,n,o,s,l,r,a,u){var f,h,g,m,_,y,S,N=n.props||tl,A=t.props,v=t.type;if(v=="svg"?s="http://www.w3.org/2000/svg":v=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),l!=null){for(f=0;f<l.length;f++)if((_=l[f])&&"setAttribute"in _==!!v&&(v?_.localName==v:_.nodeType==3)){e=_,l[f]=null;break}}
if(e==null){if(v==null)return document.createTextNode(A);e=document.createElementNS(s,v,A.is&&A),a&&(Oe.__m&&Oe.__m(t,l),a=!1),l=null}if(v==null)N===A||a&&e.data==A||(e.data=A);else{if(l=v=="textarea"&&
A.defaultValue!=null?null:l&&sl.call(e.childNodes),!a&&l!=null)for(N={},f=0;f<e.attributes.length;f++)N[(_=e.attributes[f]).name]=_.value;for(f in N)_=N[f],f=="dangerouslySetInnerHTML"?g=_:f=="childre\
n"||f in A||f=="value"&&"defaultValue"in A||f=="checked"&&"defaultChecked"in A||Ys(e,f,null,_,s);for(f in A)_=A[f],f=="children"?m=_:f=="dangerouslySetInnerHTML"?h=_:f=="value"?y=_:f=="checked"?S=_:a&&
typeof _!="function"||N[f]===_||Ys(e,f,_,N[f],s);if(h)a||g&&(h.__html==g.__html||h.__html==e.innerHTML)||(e.innerHTML=h.__html),t.__k=[];else if(g&&(e.innerHTML=""),ya(t.type=="template"?e.content:e,ll(
m)?m:[m],t,n,o,v=="foreignObject"?"http://www.w3.org/1999/xhtml":s,l,r,l?l[0]:n.__k&&ao(n,0),a,u),l!=null)for(f=l.length;f--;)gr(l[f]);a&&v!="textarea"||(f="value",v=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||v=="progress"&&!y||v=="option"&&y!=N[f])&&Ys(e,f,y,N[f],s),f="checked",S!=null&&S!=e[f]&&Ys(e,f,S,N[f],s))}return e}function wr(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){Oe.__e(s,n)}}function Ma(e,t,n){var o,s;if(Oe.unmount&&Oe.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||wr(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(l){Oe.__e(l,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Ma(o[s],t,n||typeof e.type!="function");n||
gr(e.__e),e.__c=e.__=e.__e=void 0}function jd(e,t,n){return this.constructor(e,n)}function Ta(e,t,n){var o,s,l,r;t==document&&(t=document.documentElement),Oe.__&&Oe.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,l=[],r=[],br(t,e=(!o&&n||t).__k=_r(rl,null,[e]),s||tl,tl,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?sl.call(t.childNodes):null,l,!o&&n?n:s?s.__e:t.firstChild,o,r),ka(l,e,r),e.props.
children=null}sl=nl.slice,Oe={__e:function(e,t,n,o){for(var s,l,r;t=t.__;)if((s=t.__c)&&!s.__)try{if((l=s.constructor)&&l.getDerivedStateFromError!=null&&(s.setState(l.getDerivedStateFromError(e)),r=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),r=s.__d),r)return s.__E=s}catch(a){e=a}throw e}},$a=0,Nd=function(e){return e!=null&&e.constructor===void 0},el.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=Pn({},this.state),typeof e=="function"&&(e=e(Pn({},n),this.props)),e&&Pn(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),ma(this))},el.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),ma(this))},el.prototype.render=rl,Bn=[],ga=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,_a=function(e,t){return e.__v.
__b-t.__v.__b},ol.__r=0,mr=Math.random().toString(8),Zs="__d"+mr,ys="__a"+mr,ba=/(PointerCapture)$|Capture$/i,$r=0,pr=ha(!1),hr=ha(!0),Od=0;var co,Ve,yr,Pa,al=0,Da=[],et=Oe,Ca=et.__b,Ea=et.__r,Aa=et.diffed,Na=et.__c,Oa=et.unmount,Ra=et.__;function vs(e,t){et.__h&&et.__h(Ve,e,al||t),al=0;var n=Ve.__H||(Ve.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function Q(e){return al=1,Hd(Fa,e)}function Hd(e,t,n){var o=vs(co++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):Fa(void 0,t),function(a){var u=o.__N?o.__N[0]:o.__[0],f=o.t(u,a);u!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Ve,!Ve.__f)){var s=function(a,u,f){if(!o.__c.__H)return!0;var h=!1,g=o.__c.props!==a;if(o.__c.__H.__.some(function(_){if(_.__N){h=!0;var y=_.__[0];_.__=
_.__N,_.__N=void 0,y!==_.__[0]&&(g=!0)}}),l){var m=l.call(this,a,u,f);return h?m||g:m}return!h||g};Ve.__f=!0;var l=Ve.shouldComponentUpdate,r=Ve.componentWillUpdate;Ve.componentWillUpdate=function(a,u,f){
if(this.__e){var h=l;l=void 0,s(a,u,f),l=h}r&&r.call(this,a,u,f)},Ve.shouldComponentUpdate=s}return o.__N||o.__}function Lt(e,t){var n=vs(co++,3);!et.__s&&xr(n.__H,t)&&(n.__=e,n.u=t,Ve.__H.__h.push(n))}
function Ue(e,t){var n=vs(co++,4);!et.__s&&xr(n.__H,t)&&(n.__=e,n.u=t,Ve.__h.push(n))}function be(e){return al=5,Ct(function(){return{current:e}},[])}function Ct(e,t){var n=vs(co++,7);return xr(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function qa(e){var t=vs(co++,10),n=Q();return t.__=e,Ve.componentDidCatch||(Ve.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function Id(){for(var e;e=Da.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(il),t.__h.some(vr),t.__h=[]}catch(n){t.__h=[],et.__e(n,e.__v)}}}et.__b=function(e){Ve=null,Ca&&Ca(e)},et.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Ra&&Ra(e,t)},et.__r=function(e){Ea&&Ea(e),co=0;var t=(Ve=e.__c).__H;t&&(yr===Ve?(t.__h=[],Ve.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(il),t.__h.some(vr),t.__h=[],co=0)),yr=Ve},et.diffed=function(e){Aa&&Aa(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Da.push(t)!==1&&Pa===et.requestAnimationFrame||((Pa=et.requestAnimationFrame)||
Bd)(Id)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),yr=Ve=null},et.__c=function(e,t){t.some(function(n){try{n.__h.some(il),n.__h=n.__h.filter(function(o){return!o.__||vr(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],et.__e(o,n.__v)}}),Na&&Na(e,t)},et.unmount=function(e){Oa&&Oa(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{il(o)}catch(s){t=s}}),n.__H=void 0,t&&
et.__e(t,n.__v))};var La=typeof requestAnimationFrame=="function";function Bd(e){var t,n=function(){clearTimeout(o),La&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);La&&(t=requestAnimationFrame(
n))}function il(e){var t=Ve,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Ve=t}function vr(e){var t=Ve;e.__c=e.__(),Ve=t}function xr(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function Fa(e,t){return typeof t=="function"?t(e):t}var ja=new URL("../../api/v1/",import.meta.url),kr=`pogod ${ja.pathname}`,Wd=1e4,fo=new EventTarget,Fe={name:"",role:"",session:!1,tokens:!1},uo=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function it(e){return e instanceof uo?e:new uo(0,String(e))}function ul(){return Fe.role==="read"||tt()}function tt(){return Fe.role==="operate"||Fe.role==="admin"}function pe(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,l])=>`${s}=${encodeURIComponent(String(l))}`).join("&");return o?`${e}?${o}`:e}function he(...e){return e.map(encodeURIComponent).join(
"/")}function Wn(e,t){let n=AbortSignal.timeout(Wd);return Sr("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function Re(e,t,n){let o={body:n&&JSON.stringify(n)};try{return await Sr(e,t,o)}catch(s){
if(it(s).status!==419)throw s;return await Pr(),Sr(e,t,o)}}function zo(){fo.dispatchEvent(new Event("change"))}async function Sr(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new uo(400,'A browser canno\
t ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Mr();s&&o.set("Authorization",`Bearer ${s}`),e!=="GET"&&(o.set("Content-Type","application/json"),Fe.csrf_token&&o.
set("X-CSRF-TOKEN",Fe.csrf_token));let l;try{l=await fetch(new URL(t,ja),{...n,method:e,headers:o})}catch{let u=e==="GET"?"":" The change may have been made: look before you try again.";throw new uo(0,
`The node does not answer.${u}`)}let r=await l.json().catch(()=>{});if(l.ok&&(r!==void 0||l.status===204))return r;[401,403].includes(l.status)&&t!=="session"&&fo.dispatchEvent(new Event("refused"));let a=r?.
detail??r?.message??`The answer (${l.status}) is not one of pogod's.`;throw new uo(l.status,a,r?.count)}var cl="";function Mr(){try{return localStorage.getItem(kr)??cl}catch{return cl}}function Tr(e){
cl="";try{e?localStorage.setItem(kr,e):localStorage.removeItem(kr)}catch{cl=e}}async function Pr(){let e=Mr();try{Fe=await Wn("session")}catch(t){if(it(t).status!==401||!e)throw t;Mr()===e&&Tr(""),Fe=
await Wn("session")}return Fe}async function Ha(e){let t=await Re("POST","session",e);Tr(t.secret)}async function Ia(){try{await Re("DELETE","session")}finally{Tr("")}}function E(e,t={}){return pe(`#/${e}`,t)}function Et({queue:e,id:t}){return E("job",{queue:e,id:t})}function Cr(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function we(e){let{view:t,params:n}=Cr();return E(t,{...n,...e})}function Vo(e){location.hash=e}function mo(e){location.replace(e)}function Ba(){let[e,t]=Q(Cr);return Lt(
()=>{let n=()=>t(Cr());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function xs(e){let t;return()=>t??=e()}var zd=xs(()=>new Intl.NumberFormat("en")),Vd=xs(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),Wa=xs(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Ud=xs(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Gd=xs(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),Ce="\u2013",D=e=>zd().format(e),Cn=e=>Vd().format(e);function gt(e){return e===null?Ce:e>0&&e<.01?"<0.01":e>=100?D(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function Y(e,t,n=`${t}s`){return`${D(e)} ${e===1?t:n}`}function rn(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${gt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function ks(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function Pe(e){return e===null?Ce:e<.001?"<1 ms":e<.9995?`${gt(Math.round(e*1e4)/10)} ms`:e<59.95?`${gt(Math.round(e*10)/
10)} s`:xt(Math.round(e))}function xt(e){let t=Math.max(Math.floor(e),0),n=(o,s,l,r)=>{let a=Math.floor(t%o/l);return`${Math.floor(t/o)} ${s}${a&&t<10*o?` ${a} ${r}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Er=0;function za(e){let t=Date.parse(e)-Date.now();Math.abs(t-Er)>3e3&&(Er=t)}var an=()=>(Date.now()+Er)/1e3,ke=e=>Date.parse(e)/
1e3,Wt=e=>xt(an()-ke(e));function fl(e){let t=an()-ke(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${xt(t).split(" ",2).join(" ")} ago`:`in ${xt(t>-60?-t:Math.floor(-t/60)*60)}`}var dl=()=>Wa().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Xe=e=>Wa().format(e*1e3),Ss=e=>Ud().format(e*1e3),Va=e=>Gd().format(e*1e3);function ye(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function cn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function Ua(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var En={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var Jd=1e4,Qd=350,Ar=!1,Nr=0,Ms=()=>history.state??{};function ml(e){history.replaceState({...Ms(),...e},"")}function Ga(e,t){let n=be(null),o=be(t);return Ue(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Ms().top===void 0?void 0:Kd(Ms())),[e]),n}function Kd({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
r),s=setTimeout(l,Jd);function l(){Ar=!1,clearTimeout(s),o.disconnect(),n.abort()}function r(){scrollTo(0,e);let u=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);u?.focus({preventScroll:!0}),scrollY>=e-1&&(u||!t)&&l()}Ar=!0;for(let a of["wheel","pointerdown","keydown"])addEventListener(a,l,{signal:n.signal,passive:!0});return o.observe(document.body),l}function Yd({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&ml({top:scrollY,link:t.closest("main")?t.hash:void 0})}function Zd(){clearTimeout(Nr),Ar||(Nr=setTimeout(()=>ml({top:scrollY,link:void 0}),
Qd))}history.scrollRestoration="manual";addEventListener("click",Yd);addEventListener("scroll",Zd,{passive:!0});addEventListener("popstate",()=>clearTimeout(Nr));var je=2e3,He=5e3,nt=15e3;function Or(e,t){let n=new AbortController,o=0;async function s(a){clearTimeout(o),n.abort();let{signal:u}=n=new AbortController;(a||!document.hidden)&&await e(u,a),u.aborted||
(o=setTimeout(s,t,!1))}let l=()=>s(!0),r=()=>document.hidden||s(!1);return fo.addEventListener("change",l),document.addEventListener("visibilitychange",r),s(!0),()=>{clearTimeout(o),n.abort(),fo.removeEventListener(
"change",l),document.removeEventListener("visibilitychange",r)}}var Xd=0;function Rr(e){Ue(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Xd+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function G(e,t){let[n,o]=Q({});return Rr(e!==""&&n.path!==e),Ue(()=>{if(e)return Or(async s=>{try{let l=await Wn(e,s);s.aborted||o({path:e,data:l})}catch(l){if(s.aborted)return;
let r=it(l);o(a=>({path:e,data:a.path===e?a.data:void 0,problem:r}))}},t)},[e,t]),e?n:{}}function Ja(){let[,e]=Q(0);Ue(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function Uo(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var Ka=function(e,t,n,o){var s;t[0]=0;for(var l=1;l<t.length;l++){var r=t[l++],a=t[l]?(t[0]|=r?1:2,n[t[l++]]):t[++l];r===3?o[0]=a:r===4?o[1]=Object.assign(o[1]||{},a):r===5?(o[1]=o[1]||{})[t[++l]]=a:r===
6?o[1][t[++l]]+=a+"":r?(s=e.apply(a,Ka(e,a,n,["",null])),o.push(s),a[0]?t[0]|=2:(t[l-2]=0,t[l]=s)):o.push(a)}return o},Qa=new Map;function Ya(e){var t=Qa.get(this);return t||(t=new Map,Qa.set(this,t)),
(t=Ka(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,l=1,r="",a="",u=[0],f=function(m){l===1&&(m||(r=r.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?u.push(0,m,r):l===3&&(m||r)?(u.push(3,m,r),l=2):l===2&&r===
"..."&&m?u.push(4,m,0):l===2&&r&&!m?u.push(5,0,!0,r):l>=5&&((r||!m&&l===5)&&(u.push(l,0,r,s),l=6),m&&(u.push(l,m,0,s),l=6)),r=""},h=0;h<n.length;h++){h&&(l===1&&f(),f(h));for(var g=0;g<n[h].length;g++)
o=n[h][g],l===1?o==="<"?(f(),u=[u],l=3):r+=o:l===4?r==="--"&&o===">"?(l=1,r=""):r=o+r[0]:a?o===a?a="":r+=o:o==='"'||o==="'"?a=o:o===">"?(f(),l=1):l&&(o==="="?(l=5,s=r,r=""):o==="/"&&(l<5||n[h][g+1]===
">")?(f(),l===3&&(u=u[0]),l=u,(u=u[0]).push(2,0,l),l=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),l=2):r+=o),l===3&&r==="!--"&&(l=4,u=u[0])}return f(),u})(e)),t),arguments,[])).length>1?t:t[0]}var i=Ya.bind(_r);var em={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function Dt({name:e}){return i`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${em[e]} /></svg>`}var pl=()=>{},Za=()=>{};function po(e){Za({content:e})}function Lr(e){pl(e)}function Xa(){let[e,t]=Q(void 0),[n,o]=Q(void 0),s=be(null);[pl,Za]=[t,o],Lt(()=>{let a=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(a)},[e]);let l=()=>s.current?.close();return Ue(()=>(n&&s.current?.showModal(),addEventListener("hashchange",l),()=>removeEventListener("hashchange",l)),[n]),i`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(l)}</dialog>
		<div class="messages" role="status">
			${e&&i`<div class="message ${e.bad?"bad":""}">
				<${Dt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&i`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Dt} name="close" />
				</button>
			</div>`}
		</div>`}function _t({verb:e,of:t,act:n,ask:o,style:s,children:l}){let[r,a]=Q(!1);if(!tt())return null;async function u(){if(!r){a(!0);try{pl(await n())}catch(h){pl({text:ye(it(h).message),bad:!0})}a(
!1),zo()}}let f=h=>i`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${h}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(h(),u())}>${e}</button>
		</div>`;return i`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${l?e:void 0}
			aria-disabled=${r} onClick=${o?()=>po(f):u}>
		${l??e}
	</button>`}function Ts({kind:e,name:t,paused:n,style:o}){return i`<${_t} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await Re("POST",he(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function ae({title:e,above:t,badge:n,children:o}){return Lt(()=>{document.title=`${e} \xB7 ${Fe.application?.name??"pogod"}`},[e]),i`<header class="heading">
		<div class="title">
			${t&&i`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function V({title:e,aside:t,children:n}){return i`<section class="card">
		${e&&i`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function $e({label:e,value:t,note:n,href:o,tone:s}){return i`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function Qe({tone:e="calm",children:t}){return i`<span class="badge ${e}">${t}</span>`}function se({title:e,children:t}){return i`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function fe({
tone:e,children:t}){return i`<div class="callout ${e}"><${Dt} name=${e} /><div>${t}</div></div>`}function re({of:e}){return e.problem?i`<${fe} tone="bad">${ye(e.problem.message)}<//>`:i`<div class="loading"></div>`}
function Ke({at:e}){return e?i`<time datetime=${e} title=${Xe(ke(e))}>${fl(e)}</time>`:Ce}function un({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return i`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function ec({tags:e}){return e.map(t=>i`<a class="tag" href=${E("jobs",{tag:t})}>${t}</a>`)}function An({n:e,href:t,label:n,tone:o}){return e===0?i`<span class="faint">0</span>`:
i`<a class="count ${o??""}" href=${t} aria-label="${D(e)} ${n}">${D(e)}</a>`}function fn({rows:e}){let t=e.filter(([,n])=>n||n===0);return i`<dl class="facts">${t.map(([n,o])=>i`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function hl({label:e,children:t}){return i`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function zn({label:e,options:t,param:n,value:o}){return i`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,l])=>i`
			<a href=${we({[n]:s,from:""})} aria-current=${s===o}>${l}</a>
		`)}
	</div>`}function qt({label:e,param:t="match",value:n=""}){let[o,s]=Q(n),l=be(0);Lt(()=>s(a=>a.trim()===n?a:n),[n]),Lt(()=>()=>clearTimeout(l.current),[]);function r({currentTarget:{value:a}}){s(a),clearTimeout(
l.current),l.current=setTimeout(()=>mo(we({[t]:a.trim(),from:""})),150)}return i`<input type="search" aria-label=${e} placeholder=${e} value=${o} onInput=${r} />`}function Go(e,t=""){return e.toLowerCase().
includes(t.toLowerCase())}function ho(e){try{return e(localStorage)??null}catch{return null}}var qr=new URL("icon.svg",import.meta.url).href;function tc({entry:e,overview:t,away:n,onSignOut:o}){let s=be(null);Ue(()=>{let h=s.current?.querySelector("[aria-current]");s.current?.scrollTo((h?.offsetLeft??
0)-100,0)},[e]);let l=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedule\
s","Schedules",t?.schedules.failing_total,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:r}=Fe,a=l.filter(([
h])=>h!=="batches"||Fe.batches),u=Fe.name==="anyone"?t?.node.mode:Fe.name,f=()=>Ia().then(o,o);return i`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${E("")}>
			<img src=${qr} alt="" width="24" height="24" />
			<span>${r?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${a.map(([h,g,m,_])=>i`<li>
				<a href=${E(h)} aria-current=${h===e?"page":void 0}>
					<${Dt} name=${h||"overview"} />
					${g}
					${!!m&&i`<span class="wrong">${Cn(m)}<span class="unseen"> ${_}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&i`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${u}${Fe.role==="read"&&" \xB7 read only"}</p>
				${r&&/^https?:/.test(r.url)&&i`
					<p><a href=${r.url}>To the application</a></p>
				`}
			</div>
			${Fe.session&&i`<button class="link" onClick=${f}>Sign out</button>`}
			<${tm} />
		</div>
	</nav>`}var Dr="pogod theme",Fr=matchMedia("(prefers-color-scheme: dark)");function nc(e){document.documentElement.dataset.theme=e??(Fr.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var oc=()=>nc(
ho(e=>e.getItem(Dr)));Fr.addEventListener("change",oc);oc();function tm(){let[,e]=Q(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Fr.matches;ho(s=>o?
s.removeItem(Dr):s.setItem(Dr,t)),nc(t),e(t)}return i`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Dt} name="theme" />
	</button>`}function Ge({label:e,columns:t,rows:n,id:o,order:s}){let l=t.filter(g=>g!==!1),r=be(null),a=be(new Map),u=g=>a.current.get(o(g))??a.current.size,f=Uo(r.current)?[...n].sort((g,m)=>u(g)-u(m)):n;a.current=
new Map(f.map((g,m)=>[o(g),m]));let h=l.map(g=>i`
		<th scope="col" class=${g.style} aria-sort=${g.order&&g.order===s?"descending":void 0}>
			${g.order?i`<a href=${we({order:g.order})}>${g.title}</a>`:i`<span>${g.title}</span>`}
		</th>
	`);return i`<table aria-label=${e}>
		<thead>
			<tr>${h}</tr>
		</thead>
		<tbody ref=${r}>
			${f.map(g=>i`<tr key=${o(g)}>
				${l.map(m=>i`<td class=${m.style}>${m.cell(g)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var at=50;function Vn(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Un({from:e,total:t}){if(t<=at&&e===0)return null;let n=Math.min(e+at,t);return i`<footer>
		<span>${D(Math.min(e+1,n))} to ${D(n)} of ${D(t)}</span>
		<div class="actions">
			${e>0&&i`
				<a class="button" href=${we({from:Math.max(e-at,0)||""})}>Previous</a>
			`}
			${n<t&&i`<a class="button" href=${we({from:n})}>Next</a>`}
		</div>
	</footer>`}function sc({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function nm({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await Re("POST",he("batches",e,"cancel")),{text:"Cancelled the batch."}),l=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&i`
		<${_t} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${l} />
	`}function lc({params:e}){let t=G(Fe.batches?pe("batches",{match:e.match,cursor:e.from}):"",He),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:r=>i`<div class="with-badge">
				<a class="row" href=${E("jobs",{tag:r.tag})}>${r.name||r.id}</a>
				<${Qe} tone=${sc(r)[1]}>${sc(r)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:r=>i`<progress aria-label="${r.progress}% done" max="100" value=${r.progress}></progress>`},{title:"Done",style:"number w8",cell:r=>`${D(r.total-r.
pending)} of ${D(r.total)}`},{title:"Failed",style:"number w5",cell:r=>i`<${An} n=${r.failed} tone="bad" label="failed"
				href=${E("jobs",{state:"failed",tag:r.tag})} />`},{title:"Created",style:"number w8 small muted",cell:r=>i`<${Ke} at=${r.created_at} />`},tt()&&{title:"Actions",style:"buttons w7 small",cell:r=>i`<${nm} batch=${r} />`}];
if(!Fe.batches)return i`<${ae} title="Batches" />
			<${V}>
				<${se} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let l=e.match?"No batch has such a name":"No batches yet";return i`<${ae} title="Batches"><${qt} label="Find a batch" value=${e.match} /><//>
		<${V}>
			${!n&&i`<${re} of=${t} />`}
			${n?.length===0&&i`<${se} title=${l}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&i`
				<${Ge} label="Batches" columns=${s} rows=${n}
					id=${r=>r.id} />
			`}
			${(o||e.from)&&i`<footer>
				<span></span>
				<div class="actions">
					${e.from&&i`<a class="button" href=${we({from:""})}>Newest</a>`}
					${o&&i`<a class="button" href=${we({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var om=[{title:"Channel",cell:({name:e})=>i`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?i`<span class="faint">${Ce}</span>`:
D(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>D(e)}];function rc({params:e}){let t=G("apps",He),n=t.data?.apps??[],o=n.find(({id:h})=>h===e.app)??n.at(0),s=G(o?pe(he("apps",o.id,
"channels"),{match:e.match,limit:100}):"",He),{channels:l,total:r=0,unanswered:a=[]}=s.data??{},u=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&i`
		<${V} title=${o.id} aside="${Y(o.connections,"connection")} · ${Y(o.channels,"channel")}">
			${!l&&i`<${re} of=${s} />`}
			${l?.length===0&&i`<${se} title=${u}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!l?.length&&i`
				<${Ge} label="Channels" columns=${om} rows=${l}
					id=${h=>h.name} />
				${r>l.length&&i`<footer>
					The largest ${l.length} of ${D(r)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return i`<${ae} title="Channels">
			${o&&i`<${qt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&i`
				<${zn} label="App" param="app" value=${o?.id} options=${n.map(({id:h})=>[h,h])} />
			`}
		<//>
		${!t.data&&i`<${re} of=${t} />`}
		${t.data&&!o&&i`<${V}>
			<${se} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${a.length>0&&i`<${fe} tone="warn">
			The sockets of ${a.join(", ")} are not counted.
		<//>`}
		${f}`}var Ps=e=>e.name||e.id;function Jo(){let{data:e}=G("nodes",nt*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function ic(){let e=G("nodes",je),t=e.data?.nodes;return i`<${ae} title="Cluster" />
		${t?i`
			<${sm} nodes=${t} />
			<div class="nodes">${t.map(n=>i`<${rm} key=${n.id} node=${n} />`)}</div>
		`:i`<${re} of=${e} />`}`}function sm({nodes:e}){let t=e.filter(r=>r.voter),n=e.filter(r=>!r.up).map(Ps),o=t.filter(r=>r.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return i`<${fe} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(r=>r.leader))return i`<${fe} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let l=o?`${Y(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return i`<${fe} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${l}
	<//>`}var jr=(e,t)=>i`<span class=${e?"bad":""}>${t}</span>`;function lm(e){return e===null?Ce:jr(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${Pe(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function rm({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=i`<${Qe} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,l=t?.storage,r=[["Last heard",!n&&i`<${Ke} at=${e.
last_heard_at} />`],["Lag",e.lag?Y(e.lag,"entry","entries"):"none"],["Clock",n&&lm(e.clock_offset_ms)],["Round trip",n&&!e.self&&Pe(e.round_trip_ms/1e3)],["Free disk",l&&jr(l.low_space,rn(l.disk_free_bytes))],
["Data and log",l&&`${rn(l.file_bytes)} and ${rn(l.log_bytes)}`],["A sync takes",l&&jr(l.slow,l.sync_median_ms?Pe(l.sync_median_ms/1e3):Ce)],["Sockets",t?.hub&&D(t.hub.connections)],["Up for",t&&Wt(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",i`<code>${e.id}</code>`]];return i`<${V} title=${i`${Ps(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(a=>i`<${fe} tone="warn">${ye(a)}<//>`)}
		${n&&e.error&&i`<${fe} tone="warn">${ye(e.error)}<//>`}
		<${fn} rows=${r} />
	<//>`}function ac(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new Hr(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var im=new TextDecoder(
"utf-8",{ignoreBOM:!0}),Hr=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#l(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#r(
t);return{kind:o.every(([s],l)=>s===String(l))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#r(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#r(t){let n=this.#i();this.#s("{");let o=[];for(;o.length<n;){let s=this.value(t+1).text;o.push(
[s.startsWith("\0")?s.slice(s.lastIndexOf("\0")+1):s,this.value(t+1)])}return this.#s("}"),o}#n(t,n){let o=this.#i();this.#s(t);let s=this.#l(o);return this.#s(n),s}#i(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#l(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#s(t){if(this.#l(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#l(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return im.decode(this.#t.subarray(this.#e,this.#e+=t))}};var cc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",am=new RegExp(cc,
"i"),cm=new RegExp(`(?:${cc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),$l="\u2022\u2022\u2022\u2022\u2022\u2022",Br=e=>am.test(e);function gl(e){
let t=cm.exec(e);return t?e.slice(0,t.index+t[0].length)+$l:e}function Cs(e){return um(e)??ac(e)??{kind:"string",text:e}}function go(e){return e.kind==="string"?Cs(e.text):e}function um(e){if(!/^\s*[[{]/.
test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",
members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function $o(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function Qo({payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.
exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var fm=new RegExp("^(?:job|connection|queue|delay|afterCommit|middleware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$"),uc='{"mess\
enger":1,';function dm(e){let t=/^"(?:php|body)":"(?:[^"\\]|\\.)*"/.exec(e.slice(uc.length))?.[0],n=Cs(`{${t??""}}`),[o,s]=[$o(n,"php"),$o(n,"body")];return(o?$o(go(o),"message"):s&&go(s))??{kind:"str\
ing",text:""}}function fc(e){let t=e.startsWith(uc)?dm(e):Cs(e);if(!t.members)return gl(t.text.slice(0,400)).slice(0,200);let n=$o($o(t,"data"),"command"),s=(n?(go(n).members??[]).filter(([l])=>!fm.test(
l)):t.members).filter(([,l])=>l.text!=="null");return dc(s,0).slice(0,200)}function dc(e,t){return e.slice(0,8).map(([o,s])=>Br(o)?`${o}: ${$l}`:/^\d+$/.test(o)?Ir(go(s),t):`${o}: ${Ir(go(s),t)}`).join(
", ")+(e.length>8?", \u2026":"")}function Ir(e,t){let n=r=>r.slice(r.lastIndexOf("\\")+1);if(!e.members)return gl(e.text.slice(0,400)).slice(0,80);let[o,s]=[$o(e,"class"),$o(e,"id")];if(e.text.endsWith(
"\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Ir(s,t)}`;if(e.text)return n(e.text);let l=t<2?dc(e.members,t+1):"\u2026";return e.kind==="list"?`[${l}]`:`{${l}}`}var mc=100,mm=600;function Wr({value:e,depth:t=0}){let[n,o]=Q(mc),{members:s}=e;if(!s)return i`<${pc} value=${e} />`;let l=t<4&&s.length<=24,r=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
a=()=>o(n+10*mc);return i`<ul>
		${s.slice(0,n).map(([u,f])=>i`
			<${pm} name=${u} value=${f} depth=${t} open=${l&&u!==r} />
		`)}
		${s.length>n&&i`<li>
			<button class="link" onClick=${a}>${D(s.length-n)} more</button>
		</li>`}
		${s.length===0&&i`<li class="muted">empty</li>`}
	</ul>`}function pm({name:e,value:t,depth:n,open:o}){let s=Ct(()=>go(t),[t]),[l,r]=Q(o&&(n<2||(s.members?.length??0)<=8)),[a,u]=Q(!1),f=i`<bdi class="name">${e}</bdi>`;if(Br(e)&&!a&&s.text!=="null")return i`<li>
			${f} ${$l} <button class="link" aria-label="Show ${e}" onClick=${()=>u(!0)}>Show</button>
		</li>`;if(!s.members)return i`<li>${f} <${pc} value=${s} revealed=${a} /></li>`;let h=Y(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?i`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:i`<li>
		<details open=${l} onToggle=${m=>r(m.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||h}</span></summary>
			${l&&i`<${Wr} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function pc({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=Q(!1),l=t.slice(0,mm),r=o?t:n?l:gl(l);return i`<bdi class=${e}>${r||'""'}</bdi>
		${r!==t&&i`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var hc=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Es=e=>hc.get(e)?.label??e,_l=e=>/concurrency|rate/.test(e)?`${Es(e)} limit`:Es(e),Gn=e=>hc.get(e)?.cause??(e||
"a free process");var hm={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function bl({job:{state:e,stopping:t,stopped:n}}){return t||n?i`<${Qe} tone="warn">${n?"Stopped":"Stopping"}<//>`:i`<${Qe} tone=${hm[e]}>${En[e]}<//>`}
function $c({job:{id:e,queue:t,stopped:n},onGone:o}){let s=async()=>(o(Et(await Re("POST",he("queues",t,"jobs",e,"rerun")))),{text:"It runs again, as a new job."}),l=n?"It starts from the beginning, a\
nd repeats what it did before it was stopped.":"It has succeeded, and will do all its work a second time.";return i`<${_t} verb="Run again" act=${s} ask=${[`Run job ${e} again?`,l,"Cancel"]} />`}function wl({
job:{id:e,queue:t,state:n,stopping:o},inRow:s,onGone:l}){let r=async()=>{let _=await Re("POST",he("queues",t,"failed",e,"retry"));return l?.(Et(_)),{text:"Retried as a new job.",href:l?void 0:Et(_)}},
a=async()=>(await Re("POST",he("queues",t,"jobs",e,"run")),{text:"The job is ready, and runs when a process is free."}),u=async()=>{let _=await Re("DELETE",he("queues",t,n==="failed"?"failed":"jobs",e));
return _.stopping||l?.(),{text:_.stopping?"The job was asked to stop.":"Deleted the job."}},f=s?`job ${e}`:void 0,h=s?"small":"primary",g=n==="reserved"?"Stop":"Delete",m=n==="reserved"?"It is interru\
pted, and not tried again.":"This cannot be undone.";return i`${n==="failed"&&i`<${_t} verb="Retry" of=${f} style=${h} act=${r} />`}
		${n==="delayed"&&i`<${_t} verb="Run now" of=${f} style=${h} act=${a} />`}
		${n!=="completed"&&!o&&i`
			<${_t} verb=${g} of=${f} style=${s?"plain":""} act=${u}
					ask=${[`${g} job ${e}?`,m]}>
				${s?i`<${Dt} name="delete" />`:void 0}
			<//>
		`}`}var $m=65536;function _c({params:{queue:e="",id:t=""}}){let[n,o]=Q(!1),s=G(he("queues",e,"jobs",t),n?nt*4:je),l=Jo(),{data:r,problem:a}=s,u=Ct(()=>new Blob([r?.payload??""]).size,[r?.payload]);if(r&&r.
payload.length>$m&&!n&&o(!0),!r||a?.status===404){let S=i`<${V}>
			<${se} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${E("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return i`<${ae} title="Job ${t}" above=${["Jobs",E("jobs")]} />
			${a?.status===404?S:i`<${re} of=${s} />`}`}let f=E("jobs",{queue:e,state:r.state}),h=[r.stopped?`Jobs of ${e}`:`${En[r.state]} in ${e}`,f],g=i`<${bl} job=${r} />`,m=u>=r.payload_bytes,_=location.hash,
y=S=>{location.hash===_&&mo(S??f)};return i`<${ae} title=${r.name||`Job ${r.id}`} above=${h} badge=${g}>
			<${wl} job=${r} onGone=${y} />
			${r.state==="completed"&&m&&i`<${$c} job=${r} onGone=${y} />`}
		<//>
		${r.id!==t&&i`<${fe} tone="calm">
			Job <code>${t}</code> was retried. This is its newest job, <code>${r.id}</code>.
		<//>`}
		<div class="job">
			<${V} title="Time line"><${ym} job=${r} nameOf=${l} /><//>
			<div class="stack">
				<${V} title="Details"><${gm} job=${r} /><//>
				<${_m} job=${r} kept=${u} />
			</div>
		</div>`}function gm({job:e}){return i`<${fn} rows=${[["Id",i`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&i`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by \
an admin"],["Name",e.name&&i`<a href=${E("name",{name:e.name})}><${un} name=${e.name} /></a>`],["Queue",i`<a href=${E("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&i`
			<a href=${E("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&i`<div class="tags"><${ec} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",Qo(e)?`${e.attempts} of ${Qo(e)}`:e.attempts],["At most once",e.at_most_once&&"ye\
s"],["Time-out",e.timeout&&Pe(e.timeout)],["Back-off",e.backoff?.map(Pe).join(", ")],["Expires",e.expires_at&&i`<${Ke} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}function _m({job:{payload:e,
payload_bytes:t},kept:n}){let[o,s]=Q(!1),l=Ct(()=>Cs(e),[e]),r=i`${n<t?`the first ${rn(n)} of ${rn(t)}`:rn(t)}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return i`<${V} title="Payload" aside=${r}>
		${n<t&&i`<${fe} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?i`<${hl} label="Payload">${e}<//>`:i`<div class="tree"><${Wr} value=${l} /></div>`}
	<//>`}function bm({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?i`by the job <a href=${Et(e)}>${n?i`<${un} name=${n} />`:e.id}</a>`:t==="schedule"?i`by the schedule <a href=${E(
"schedule",{name:n})}>${n}</a>`:i`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var wm=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an err\
or","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["postponed",["was postponed","calm"]],["unsettled",["ended without an ack",
"warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]);function ym({job:e,nameOf:t}){let{history:n,state:o,trail:s=[]}=e,l=n.at(-1),r=(n[0]?.attempt??1)-1,a=!!l?.reason&&
e.reason.startsWith(l.reason.slice(0,200)),u=n.map((f,h)=>{let g=n[h-1]?.ended_at??(r?void 0:e.pushed_at),m=f===l?{...f,reason:a?e.reason:f.reason,output:e.output||f.output}:f;return i`<${bc} key=${h} nameOf=${t} open=${f===
l} after=${g}
			attempt=${m} />`});return i`<ol class="timeline">
		${e.trail_omitted>0&&i`<${dn} title="${Y(e.trail_omitted,"earlier job")}, not kept" />`}
		${s.map((f,h)=>i`
			<${gc} key=${f.id} job=${e} of=${f} before=${s[h-1]} />
			<${vm} of=${f} nameOf=${t} />
		`)}
		<${gc} job=${e} of=${e} before=${s.at(-1)} />
		${r>0&&i`<${dn} title="${Y(r,"earlier attempt")}, not kept" />`}
		${u}
		${o==="ready"&&i`<${dn} title="Waits for ${Gn(e.waits_for)}" tone="accent" />`}
		${o==="delayed"&&i`<${dn} title="Due" at=${e.due_at} tone="accent" />`}
		${o==="reserved"&&i`
			<${dn} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
				<p class="muted">
					for ${Wt(e.reserved_at??e.pushed_at)}, in ${e.worker} on ${t(e.reserved_by)}
				</p>
			<//>
		`}
		${o==="failed"&&i`<${dn} title="Given up" at=${e.ended_at} tone="bad">
			${!a&&i`<${As} text=${e.reason} open />`}
		<//>`}
	</ol>`}function gc({job:e,of:{id:t,pushed_at:n},before:o}){let s=i`as job <code>${t}</code> `;if(t===e.original_id)return i`<${dn} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${bm} origin=${e.origin} /></p>
		<//>`;let l=!o||o.outcome==="failed"?"Retried":"Run again";return i`<${dn} title=${o?.corrected?`${l} with a corrected payload`:l} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function vm({of:e,nameOf:t}){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,l=n.at(-1)?.reason.startsWith(o);return i`${s>0&&i`<${dn} title="${Y(s,"attempt")}, not kept" />`}
		${n.map((r,a)=>i`
			<${bc} key=${a} nameOf=${t} open=${!1} attempt=${r}
				after=${n[a-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`)}
		${e.outcome==="failed"&&i`<${dn} title="Given up" at=${e.ended_at} tone="bad">
			${!l&&i`<${As} text=${o} />`}
		<//>`}`}function dn({title:e,at:t,tone:n="calm",children:o}){return i`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&i`<span class="muted">${Xe(ke(t))} · <${Ke} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function bc({attempt:e,after:t,open:n,nameOf:o}){let s=e.outcome==="released"?Ua(e.output):void 0,{reason:l,output:r}=s?.reason?s:e,[a,u]=wm.get(s?.reason?"error":e.outcome)??[e.outcome,"calm"],
f=t?ke(e.started_at)-ke(t):0,h=Pe(ke(e.ended_at)-ke(e.started_at)),g=e.outcome==="postponed"&&", and does not count";return i`<${dn} title="Attempt ${e.attempt} ${a}" at=${e.started_at} tone=${u}>
		<p class="muted">
			${f>=1&&`began ${xt(f)} later, `}ran ${h} in ${e.worker} on ${o(e.node)}${g}
		</p>
		<${As} text=${l} open=${n} />
		<${zr} text=${r} open=${n} />
	<//>`}function As({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return i`${n&&i`<p class="why">${n}</p>`}
		${s&&i`<details open=${t}>
			<summary>Stack trace</summary>
			<${hl} label="Stack trace">${s}<//>
		</details>`}`}function zr({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&i`<details open=${t}>
		<summary>Output</summary>
		<${hl} label="Output">${n}<//>
	</details>`}function Jn(e){let[t,n]=Q(!1),o=G(e?pe("jobs/reasons",e):"",t?300:He);return Lt(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function Qn({polled:e,filter:t,most:n=6}){let[o,s]=Q(!1),
{reasons:l=[],complete:r=!0,other:a=0}=e.data??{},u=[{title:"Reason",cell:({key:h,label:g})=>i`<a class="row two-lines whole" title=${cn(g)}
					href=${E("jobs",{state:"failed",...t,reason:h})}>
				${cn(g)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:h=>i`<${Ke} at=${h.newest_at} />`},{title:"Jobs",style:"number w6",cell:h=>i`<b class="bad">${D(h.count)}</b>`}],f=l.length>n&&i`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${Y(l.length,"reason")}`}
	</button>`;return i`<${V} title="Failures by reason" aside=${r?f:"Still counting\u2026"}>
		${!e.data&&i`<${re} of=${e} />`}
		${e.data&&l.length===0&&r&&i`<${se} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${l.length>0&&i`
			<${Ge} label="Failures by reason" columns=${u} rows=${o?l:l.slice(0,n)}
				id=${h=>h.key} />
		`}
		${a>0&&i`<footer>And ${Y(a,"job")} with rarer reasons.</footer>`}
	<//>`}var xm=["reasons","messages","names","queues"],km=1e3,Sm=5,wc=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function yc(e,t){for(let n of xm){let o=e[n];for(let{text:s,count:l}of t[n])
(o.has(s)||o.size<km)&&o.set(s,(o.get(s)??0)+l)}}function vc({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return cn(n)}function xc({contents:e,total:t,ofGroup:n}){let o=r=>cn(r)||"No reas\
on was given",[s,l]=n?["Messages",e.messages]:["Reasons",e.reasons];return i`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${Vr} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${Vr} title="Names" shares=${e.names} total=${t}
			show=${r=>r||"No name"} />
		<${Vr} title=${s} shares=${l} total=${t} show=${o} />
	</div>`}function Vr({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((r,a)=>a[1]-r[1]).slice(0,Sm),l=s.reduce((r,[,a])=>r-a,n);return i`<h3>${e}</h3>
		<ul>
			${s.map(([r,a])=>i`<li><b>${D(a)}</b> <bdi>${o(r)}</bdi></li>`)}
			${l>0&&i`<li class="muted"><b>${D(l)}</b> <span>more</span></li>`}
		</ul>`}function Ns({label:e,of:t,style:n,...o}){return tt()?i`<button class=${n} aria-label="${e} ${t}" onClick=${()=>po(l=>i`<${Mm} ...${o} close=${l} />`)}>${e}</button>`:null}function Mm({title:e,verb:t,act:n,
children:o,close:s}){let[l,r]=Q(!1),[a,u]=Q("");async function f(h){if(h.preventDefault(),l)return;let g=h.target,m=Object.fromEntries([...new FormData(g)].map(([_,y])=>[_,String(y).trim()]));r(!0);try{
Lr({text:await n(m)}),g.isConnected&&s()}catch(_){let y=ye(it(_).message);g.isConnected?u(y):Lr({text:y,bad:!0})}r(!1),zo()}return i`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${a&&i`<div role="alert"><${fe} tone="bad">${a}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${l}>${t}</button>
		</div>
	</form>`}function Ko({label:e,children:t}){return i`<label class="field"><span>${e}</span>${t}</label>`}var Tm=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Os(){let[e,t]=Q("900");return i`<${Ko} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${Tm.map(o=>i`<option value=${o}>${xt(o)}</option>`)}
		</select>
	<//>`}function yl(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var kc=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(ke(e));function Sc(e){return e.trim().
toLowerCase()==="reload"?"this reload":kc(e)?Xe(ke(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var Pm=[["","Any time"],
["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function Mc({filter:e,reloadedAt:t}){let{since:n="",before:o,state:s}=e,l=`This node last reloaded or started on ${Xe(ke(t))}`,r=()=>po(
a=>i`<${Cm} filter=${e} close=${a} />`);return i`<div class="period">
		<div class="choice" role="group" aria-label="${yl(s)} when">
			${Pm.map(([a,u])=>i`<a href=${we({since:a,before:""})}
				title=${a==="reload"?l:void 0} aria-current=${a===n&&!o}>${u}</a>`)}
		</div>
		<button class="link" onClick=${r}>Other times…</button>
	</div>`}function Ur(e=""){if(!kc(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function Cm({filter:e,close:t}){function n(s){s.preventDefault();
let l=new FormData(s.target),r=a=>l.get(a)?new Date(String(l.get(a))).toISOString():"";t(),Vo(we({since:r("since"),before:r("before")}))}let o=Ur(new Date().toISOString());return i`<form onSubmit=${n}>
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
	</form>`}var Tc={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},Pc={...Object.fromEntries(Object.keys(Tc).map(e=>[e,null])),state:Object.keys(En),unnamed:["1","true"]};function vl(e,t){return Object.entries(Tc).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${yl(e.state)} ${o}`,value:Sc(s)};let l=En[s];return{key:n,label:o,value:{state:l,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function Gr(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var Em={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue."},Cc={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Thei\
r delay ends now."},xl={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},Am={...xl,verb:"Stop",doing:"Stopping",done:"Stopped",effect:"They a\
re interrupted, and not tried again."},Nm=new Map([["failed",[Em,xl]],["delayed",[Cc,xl]],["ready",[xl]],["reserved",[Am]]]);function Ec({filter:e,reason:t}){return tt()?Nm.get(e.state)?.map(n=>{let o=()=>po(
s=>i`
			<${Rm} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return i`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===Cc?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Om(e){let t={matched:0,until:"",contents:wc(),share:0,done:0,skipped:0},[n,o]=Q({phase:"counting",filter:e,...t}),s=be(!1);async function l(){let u=Object.keys(e).some(h=>h!==
"queue"&&h!=="state")?1:"",f=n;try{for(let h="",g=0;h!==null&&!s.current;){let m=await Wn(pe("jobs/count",{...f.filter,contents:u,cursor:h}));[h,g]=[m.next_cursor,g+m.scanned],m.contents&&yc(f.contents,
m.contents);let{since:_,before:y}=m;f={...f,filter:{...f.filter,..._&&{since:_},...y&&{before:y}},matched:f.matched+m.count,until:f.until||(m.until??""),share:g/(m.total||1)},o({...f,phase:h===null?"a\
sking":"counting"})}}catch(h){o({...f,phase:"asking",matched:0,problem:it(h)})}}async function r(u){let f={...n,phase:"acting"},h="";try{for(;h!==null&&!s.current;){o(f);let g={...f.filter,until:f.until,
...h&&{cursor:h}},m=await Re("POST",u.path,g);h=m.next_cursor,f={...f,done:f.done+m.count,skipped:f.skipped+(m.skipped??0)}}}catch(g){let m=it(g);f={...f,done:f.done+m.count,problem:m}}o({...f,phase:"\
ended",stopped:h!==null}),zo()}let a=()=>void(s.current=!0);return Ue(()=>(l(),a),[]),{progress:n,act:r,halt:a}}function Rm({deed:e,filter:t,reason:n,close:o}){let{progress:s,act:l,halt:r}=Om(t),{phase:a,
matched:u,done:f,skipped:h,stopped:g,problem:m}=s,_=Y(u,"job"),y=a==="asking"&&u>0,S={...s.filter,queue:t.queue??"all queues"},N=vl(S,vc(s.contents)||n),A=be(null);Ue(()=>void(a==="acting"&&A.current?.
focus()),[a]);let v={counting:"Counting\u2026",asking:u?`${e.verb} ${_}?`:m?"The jobs could not be counted":"No job matches",acting:`${e.doing} ${_}\u2026`,ended:`${e.done} ${Y(f,"job")}`}[a],P=h?", o\
r had a unique key that is taken":"",M=f<u?`The other ${Y(u-f,"job")} had changed meanwhile${P}.`:"",U={counting:`${_} so far.`,asking:u?`${e.effect} Jobs that come after this count are left alone.`:"",
acting:`${Y(f,"job")} so far. It goes on while this stays open.`,ended:g?`It ended before all ${_} were done.`:M}[a];return i`<h2 id="question" aria-live="polite">${v}</h2>
		<${fn} rows=${N.map(({label:O,value:ee})=>[O,i`<bdi>${ee}</bdi>`])} />
		${y&&s.contents.queues.size>0&&i`
			<${xc} contents=${s.contents} total=${u} ofGroup=${!!t.reason} />
		`}
		<p>${U}</p>
		${a==="counting"&&i`<progress aria-label="Counted" value=${s.share}></progress>`}
		${a==="acting"&&i`<progress aria-label=${e.done} value=${(f+h)/u}></progress>`}
		${m&&i`<${fe} tone="bad">${ye(m.message)}<//>`}
		<div class="actions">
			<button ref=${A} onClick=${a==="acting"?r:o}>
				${a==="acting"?"Stop here":y||a==="counting"?"Cancel":"Close"}
			</button>
			${y&&i`<button class=${e.danger?"danger":"primary"} onClick=${()=>l(e)}>
				${e.verb} ${_}
			</button>`}
		</div>`}var Ac=6,Jr=100;function Nc({queue:{queue:e,groups:t,limits:n}}){let[o,s]=Q(!1),l=pe(he("queues",e,"groups"),{limit:o?Jr:Ac}),r=G(t>0?l:"",He),{groups:a=[],total:u=0}=r.data??{},f=be(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let h=u>Ac&&i`<span>${Y(u,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":u>Jr?`Show ${D(Jr)}`:"Show all"}
		</button>`;return i`<${V} title="Largest groups" aside=${h}>
		${t>0&&!r.data?i`<${re} of=${r} />`:a.length===0&&i`<${se} title="No groups now">A group shows while it has jobs to run.<//>`}
		${a.length>0&&i`<${Lm} queue=${e} groups=${a} />`}
	<//>`}function Lm({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:l})=>i`<div class="with-badge">
					<a class="row" href=${E("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${xt(ke(s)-an())}`:_l(l)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>i`<${An} n=${s} label="ready in ${o}"
				href=${E("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Running",style:"number w6 small",cell:({group:o,reserved:s})=>i`<${An} n=${s} label="running in ${o}"
				href=${E("jobs",{queue:e,group:o,state:"reserved"})} />`},tt()&&{title:"Actions",style:"buttons w7",cell:o=>i`<${Qr} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return i`<${Ge} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function Qr({queue:e,group:t,held:n,style:o}){let s=async()=>(await Re("POST",he("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?i`<${_t} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
i`<${Ns} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async r=>(await Re("POST",he("queues",e,"pause"),{group:t,for:Number(r.for)}),`The group ${t} is held for ${xt(Number(r.for))}\
.`)}
			title=${i`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Os} />
	<//>`}var Dm="uplot",qm="u-hz",Fm="u-vt",jm="u-title",Hm="u-wrap",Im="u-under",Bm="u-over",Wm="u-axis",wo="u-off",zm="u-select",Vm="u-cursor-x",Um="u-cursor-y",Gm="u-cursor-pt",Jm="u-legend",Qm="u-live",Km="\
u-inline",Ym="u-series",Zm="u-marker",Oc="u-label",Xm="u-value",Ls="width",Ds="height";var Rc="bottom",Yo="left",Kr="right",mi="#000",Lc=mi+"0",Yr="mousemove",Dc="mousedown",Zr="mouseup",qc="mouseenter",Fc="mouseleave",jc="dblclick",ep="resize",tp="scroll",Hc="change",Pl="dppxchange",pi="\
--",ss=typeof window<"u",oi=ss?document:null,Xo=ss?window:null,np=ss?navigator:null,ve,kl;function si(){let e=devicePixelRatio;ve!=e&&(ve=e,kl&&ri(Hc,kl,si),kl=matchMedia(`(min-resolution: ${ve-.001}d\
ppx) and (max-resolution: ${ve+.001}dppx)`),yo(Hc,kl,si),Xo.dispatchEvent(new CustomEvent(Pl)))}function zt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function li(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ie(e,t,n){e.style[t]=n+"px"}function mn(e,t,n,o){let s=oi.createElement(e);return t!=null&&zt(s,t),n?.insertBefore(s,o),s}function Xt(e,t){return mn("div",e,t)}var Ic=new WeakMap;
function xn(e,t,n,o,s){let l="translate("+t+"px,"+n+"px)",r=Ic.get(e);l!=r&&(e.style.transform=l,Ic.set(e,l),t<0||n<0||t>o||n>s?zt(e,wo):li(e,wo))}var Bc=new WeakMap;function Wc(e,t,n){let o=t+n,s=Bc.
get(e);o!=s&&(Bc.set(e,o),e.style.background=t,e.style.borderColor=n)}var zc=new WeakMap;function Vc(e,t,n,o){let s=t+""+n,l=zc.get(e);s!=l&&(zc.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var hi={passive:!0},op={...hi,capture:!0};function yo(e,t,n,o){t.addEventListener(e,n,o?op:hi)}function ri(e,t,n,o){t.removeEventListener(e,n,
hi)}ss&&si();function pn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let l=o<=2147483647;for(;o-n>1;)s=l?n+o>>1:Vt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function bu(e){return(n,o,s)=>{let l=-1,r=-1;
for(let a=o;a<=s;a++)if(e(n[a])){l=a;break}for(let a=s;a>=o;a--)if(e(n[a])){r=a;break}return[l,r]}}var wu=e=>e!=null,yu=e=>e!=null&&e>0,Al=bu(wu),sp=bu(yu);function lp(e,t,n,o=0,s=!1){let l=s?sp:Al,r=s?
yu:wu;[t,n]=l(e,t,n);let a=e[t],u=e[t];if(t>-1)if(o==1)a=e[t],u=e[n];else if(o==-1)a=e[n],u=e[t];else for(let f=t;f<=n;f++){let h=e[f];r(h)&&(h<a?a=h:h>u&&(u=h))}return[a??Ee,u??-Ee]}function Nl(e,t,n,o){
let s=Jc(e),l=Jc(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let r=n==10?Nn:vu,a=s==1?Vt:en,u=l==1?en:Vt,f=a(r(ut(e))),h=u(r(ut(t))),g=es(n,f),m=es(n,h);return n==10&&(f<0&&(g=Ae(g,-f)),h<0&&(m=Ae(m,-h))),
o||n==2?(e=g*s,t=m*l):(e=Mu(e,g),t=Ol(t,m)),[e,t]}function $i(e,t,n,o){let s=Nl(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var gi=.1,Uc={mode:3,pad:gi},Fs={pad:0,soft:null,mode:0},rp={min:Fs,max:Fs};
function Cl(e,t,n,o){return Rl(n)?Gc(e,t,n):(Fs.pad=n,Fs.soft=o?0:null,Fs.mode=o?3:0,Gc(e,t,rp))}function ge(e,t){return e??t}function ip(e,t,n){for(t=ge(t,0),n=ge(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Gc(e,t,n){let o=n.min,s=n.max,l=ge(o.pad,0),r=ge(s.pad,0),a=ge(o.hard,-Ee),u=ge(s.hard,Ee),f=ge(o.soft,Ee),h=ge(s.soft,-Ee),g=ge(o.mode,0),m=ge(s.mode,0),_=t-e,y=Nn(_),S=At(ut(e),
ut(t)),N=Nn(S),A=ut(N-y);(_<1e-24||A>10)&&(_=0,(e==0||t==0)&&(_=1e-24,g==2&&f!=Ee&&(l=0),m==2&&h!=-Ee&&(r=0)));let v=_||S||1e3,P=Nn(v),M=es(10,Vt(P)),U=v*(_==0?e==0?.1:1:l),O=Ae(Mu(e-U,M/10),24),ee=e>=
f&&(g==1||g==3&&O<=f||g==2&&O>=f)?f:Ee,K=At(a,O<ee&&e>=ee?ee:hn(ee,O)),ne=v*(_==0?t==0?.1:1:r),W=Ae(Ol(t+ne,M/10),24),C=t<=h&&(m==1||m==3&&W>=h||m==2&&W<=h)?h:-Ee,oe=hn(u,W>C&&t<=C?C:At(C,W));return K==
oe&&K==0&&(oe=100),[K,oe]}var ap=new Intl.NumberFormat(ss?np.language:"en-US"),_i=e=>ap.format(e),Ut=Math,Tl=Ut.PI,ut=Ut.abs,Vt=Ut.floor,ct=Ut.round,en=Ut.ceil,hn=Ut.min,At=Ut.max,es=Ut.pow,Jc=Ut.sign,
Nn=Ut.log10,vu=Ut.log2,cp=(e,t=1)=>Ut.sinh(e)*t,Xr=(e,t=1)=>Ut.asinh(e/t),Ee=1/0;function Qc(e){return(Nn((e^e>>31)-(e>>31))|0)+1}function ii(e,t,n){return hn(At(e,t),n)}function xu(e){return typeof e==
"function"}function ce(e){return xu(e)?e:()=>e}var up=()=>{},ku=e=>e,Su=(e,t)=>t,fp=e=>null,Kc=e=>!0,Yc=(e,t)=>e==t,dp=/\.\d*?(?=9{6,}|0{6,})/gm,vo=e=>{if(Pu(e)||Yn.has(e))return e;let t=`${e}`,n=t.match(
dp);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,l]=t.split("e");return+`${vo(s)}e${l}`}return Ae(e,o)};function _o(e,t){return vo(Ae(vo(e/t))*t)}function Ol(e,t){return vo(en(
vo(e/t))*t)}function Mu(e,t){return vo(Vt(vo(e/t))*t)}function Ae(e,t=0){if(Pu(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return ct(o)/n}var Yn=new Map;function Tu(e){return((""+e).split(".")[1]||
"").length}function Hs(e,t,n,o){let s=[],l=o.map(Tu);for(let r=t;r<n;r++){let a=ut(r),u=Ae(es(e,r),a);for(let f=0;f<o.length;f++){let h=e==10?+`${o[f]}e${r}`:o[f]*u,g=(r>=0?0:a)+(r>=l[f]?0:l[f]),m=e==
10?h:Ae(h,g);s.push(m),Yn.set(m,g)}}return s}var js={},bi=[],ts=[null,null],Kn=Array.isArray,Pu=Number.isInteger,mp=e=>e===void 0;function Zc(e){return typeof e=="string"}function Rl(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function pp(e){return e!=null&&typeof e=="object"}var hp=Object.getPrototypeOf(Uint8Array),Cu="__proto__";function ns(e,t=Rl){let n;if(Kn(e)){let o=e.
find(s=>s!=null);if(Kn(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ns(e[s],t)}else n=e.slice()}else if(e instanceof hp)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Cu&&(n[o]=ns(e[o],
t))}else n=e;return n}function st(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Cu&&(Rl(e[s])?st(e[s],ns(o[s])):e[s]=ns(o[s]))}return e}var $p=0,gp=1,_p=2;function bp(e,t,n){
for(let o=0,s,l=-1;o<t.length;o++){let r=t[o];if(r>l){for(s=r-1;s>=0&&e[s]==null;)e[s--]=null;for(s=r+1;s<n&&e[s]==null;)e[l=s++]=null}}}function wp(e,t){if(xp(e)){let r=e[0].slice();for(let a=1;a<e.length;a++)
r.push(...e[a].slice(1));return kp(r[0])||(r=vp(r)),r}let n=new Set;for(let r=0;r<e.length;r++){let u=e[r][0],f=u.length;for(let h=0;h<f;h++)n.add(u[h])}let o=[Array.from(n).sort((r,a)=>r-a)],s=o[0].length,
l=new Map;for(let r=0;r<s;r++)l.set(o[0][r],r);for(let r=0;r<e.length;r++){let a=e[r],u=a[0];for(let f=1;f<a.length;f++){let h=a[f],g=Array(s).fill(void 0),m=t?t[r][f]:gp,_=[];for(let y=0;y<h.length;y++){
let S=h[y],N=l.get(u[y]);S===null?m!=$p&&(g[N]=S,m==_p&&_.push(N)):g[N]=S}bp(g,_,s),o.push(g)}}return o}var yp=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function vp(e){let t=e[0],
n=t.length,o=Array(n);for(let l=0;l<o.length;l++)o[l]=l;o.sort((l,r)=>t[l]-t[r]);let s=[];for(let l=0;l<e.length;l++){let r=e[l],a=Array(n);for(let u=0;u<n;u++)a[u]=r[o[u]];s.push(a)}return s}function xp(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let l=0;l<n;l++)if(s[l]!=t[l])return!1}}return!0}function kp(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let l=At(1,Vt((s-o+1)/t));for(let r=e[o],a=o+l;a<=s;a+=l){let u=e[a];if(u!=null){if(u<=r)return!1;r=u}}return!0}var Eu=[
"January","February","March","April","May","June","July","August","September","October","November","December"],Au=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Nu(e){
return e.slice(0,3)}var Sp=Au.map(Nu),Mp=Eu.map(Nu),Tp={MMMM:Eu,MMM:Mp,WWWW:Au,WWW:Sp};function Rs(e){return(e<10?"0":"")+e}function Pp(e){return(e<10?"00":e<100?"0":"")+e}var Cp={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Rs(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Rs(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Rs(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>Rs(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Rs(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Pp(e.getMilliseconds())};function wi(e,t){t=t||Tp;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Cp[s[1]]:s[0]);return l=>{let r="";for(let a=0;a<n.length;a++)r+=typeof n[a]=="string"?n[a]:n[a](l,t);return r}}var Ep=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Ap(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Ep?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var Ou=e=>e%1==0,El=[1,2,2.5,5],Np=Hs(10,-32,0,El),Ru=Hs(10,0,32,El),Op=Ru.filter(Ou),bo=Np.concat(Ru),yi=`
`,Lu="{YYYY}",Xc=yi+Lu,Du="{M}/{D}",qs=yi+Du,Sl=qs+"/{YY}",qu="{aa}",Rp="{h}:{mm}",Zo=Rp+qu,eu=yi+Zo,tu=":{ss}",Se=null;function Fu(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,l=s*30,r=s*365,u=(e==1?Hs(10,0,3,
El).filter(Ou):Hs(10,-3,0,El)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,l,l*2,l*3,l*4,l*6,r,r*2,r*5,r*10,r*25,r*50,r*100]),
f=[[r,Lu,Se,Se,Se,Se,Se,Se,1],[s*28,"{MMM}",Xc,Se,Se,Se,Se,Se,1],[s,Du,Xc,Se,Se,Se,Se,Se,1],[o,"{h}"+qu,Sl,Se,qs,Se,Se,Se,1],[n,Zo,Sl,Se,qs,Se,Se,Se,1],[t,tu,Sl+" "+Zo,Se,qs+" "+Zo,Se,eu,Se,1],[e,tu+"\
.{fff}",Sl+" "+Zo,Se,qs+" "+Zo,Se,eu,Se,1]];function h(g){return(m,_,y,S,N,A)=>{let v=[],P=N>=r,M=N>=l&&N<r,U=g(y),O=Ae(U*e,3),ee=ei(U.getFullYear(),P?0:U.getMonth(),M||P?1:U.getDate()),K=Ae(ee*e,3);if(M||
P){let ne=M?N/l:0,W=P?N/r:0,C=O==K?O:Ae(ei(ee.getFullYear()+W,ee.getMonth()+ne,1)*e,3),oe=new Date(ct(C/e)),j=oe.getFullYear(),Z=oe.getMonth();for(let z=0;C<=S;z++){let ue=ei(j+W*z,Z+ne*z,1),B=ue-g(Ae(
ue*e,3));C=Ae((+ue+B)*e,3),C<=S&&v.push(C)}}else{let ne=N>=s?s:N,W=Vt(y)-Vt(O),C=K+W+Ol(O-K,ne);v.push(C);let oe=g(C),j=oe.getHours()+oe.getMinutes()/n+oe.getSeconds()/o,Z=N/o,z=m.axes[_]._space,ue=A/
z;for(;C=Ae(C+N,e==1?0:3),!(C>S);)if(Z>1){let B=Vt(Ae(j+Z,6))%24,de=g(C).getHours()-B;de>1&&(de=-1),C-=de*o,j=(j+Z)%24;let Me=v[v.length-1];Ae((C-Me)/N,3)*ue>=.7&&v.push(C)}else v.push(C)}return v}}return[
u,f,h]}var[Lp,Dp,qp]=Fu(1),[Fp,jp,Hp]=Fu(.001);Hs(2,-53,53,[1]);function nu(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function ou(e,t){return(n,o,s,l,r)=>{let a=t.
find(y=>r>=y[0])||t[t.length-1],u,f,h,g,m,_;return o.map(y=>{let S=e(y),N=S.getFullYear(),A=S.getMonth(),v=S.getDate(),P=S.getHours(),M=S.getMinutes(),U=S.getSeconds(),O=N!=u&&a[2]||A!=f&&a[3]||v!=h&&
a[4]||P!=g&&a[5]||M!=m&&a[6]||U!=_&&a[7]||a[1];return u=N,f=A,h=v,g=P,m=M,_=U,O(S)})}}function Ip(e,t){let n=wi(t);return(o,s,l,r,a)=>s.map(u=>n(e(u)))}function ei(e,t,n){return new Date(e,t,n)}function su(e,t){
return t(e)}var Bp="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function lu(e,t){return(n,o,s,l)=>l==null?pi:t(e(o))}function Wp(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function zp(e,t){return e.series[t].fill(e,t)}var Vp={show:!0,live:!0,isolate:!1,mount:up,markers:{show:!0,width:2,stroke:Wp,fill:zp,dash:"solid"},idx:null,idxs:null,values:[]};function Up(e,t){
let n=e.cursor.points,o=Xt(),s=n.size(e,t);Ie(o,Ls,s),Ie(o,Ds,s);let l=s/-2;Ie(o,"marginLeft",l),Ie(o,"marginTop",l);let r=n.width(e,t,s);return r&&Ie(o,"borderWidth",r),o}function Gp(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function Jp(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Qp(e,t){return e.series[t].points.size}var ti=[0,0];function Kp(e,t,n){return ti[0]=t,ti[1]=
n,ti}function Ml(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function ni(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var Yp={show:!0,x:!0,y:!0,lock:!1,move:Kp,points:{one:!1,show:Up,
size:Qp,width:0,stroke:Jp,fill:Gp},bind:{mousedown:Ml,mouseup:Ml,click:Ml,dblclick:Ml,mousemove:ni,mouseleave:ni,mouseenter:ni},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},ju={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},vi=st({},ju,{filter:Su}),Hu=st({},vi,{size:10}),Iu=st({},ju,{show:!1}),xi='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Bu="bold "+xi,Wu=1.5,ru={show:!0,scale:"x",stroke:mi,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Bu,
side:2,grid:vi,ticks:Hu,border:Iu,font:xi,lineGap:Wu,rotate:0},Zp="Value",Xp="Time",iu={show:!0,scale:"x",auto:!1,sorted:1,min:Ee,max:-Ee,idxs:[]};function eh(e,t,n,o,s){return t.map(l=>l==null?"":_i(
l))}function th(e,t,n,o,s,l,r){let a=[],u=Yn.get(s)||0;n=r?n:Ae(Ol(n,s),u);for(let f=n;f<=o;f=Ae(f+s,u))a.push(Object.is(f,-0)?0:f);return a}function ai(e,t,n,o,s,l,r){let a=[],u=e.scales[e.axes[t].scale].
log,f=u==10?Nn:vu,h=Vt(f(n));s=es(u,h),u==10&&(s=bo[pn(s,bo)]);let g=n,m=s*u;u==10&&(m=bo[pn(m,bo)]);do a.push(g),g=g+s,u==10&&!Yn.has(g)&&(g=Ae(g,Yn.get(s))),g>=m&&(s=g,m=s*u,u==10&&(m=bo[pn(m,bo)]));while(g<=
o);return a}function nh(e,t,n,o,s,l,r){let u=e.scales[e.axes[t].scale].asinh,f=o>u?ai(e,t,At(u,n),o,s):[u],h=o>=0&&n<=0?[0]:[];return(n<-u?ai(e,t,At(u,-o),-n,s):[u]).reverse().map(m=>-m).concat(h,f)}var zu=/./,
oh=/[12357]/,sh=/[125]/,au=/1/,ci=(e,t,n,o)=>e.map((s,l)=>t==4&&s==0||l%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function lh(e,t,n,o,s){let l=e.axes[n],r=l.scale,a=e.scales[r],u=e.valToPos,f=l.
_space,h=u(10,r),g=u(9,r)-h>=f?zu:u(7,r)-h>=f?oh:u(5,r)-h>=f?sh:au;if(g==au){let m=ut(u(1,r)-h);if(m<f)return ci(t.slice().reverse(),a.distr,g,en(f/m)).reverse()}return ci(t,a.distr,g,1)}function rh(e,t,n,o,s){
let l=e.axes[n],r=l.scale,a=l._space,u=e.valToPos,f=ut(u(1,r)-u(2,r));return f<a?ci(t.slice().reverse(),3,zu,en(a/f)).reverse():t}function ih(e,t,n,o){return o==null?pi:t==null?"":_i(t)}var cu={show:!0,
scale:"y",stroke:mi,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Bu,side:3,grid:vi,ticks:Hu,border:Iu,font:xi,lineGap:Wu,rotate:0};function ah(e,t){let n=3+(e||1)*2;return Ae(n*t,
3)}function ch(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],l=e.valToPos(s[o[0]],n,!0),r=e.valToPos(s[o[1]],n,!0),a=ut(r-l),u=e.series[t],f=a/(u.points.space*ve);return o[1]-o[0]<=f}var uu={scale:null,
auto:!0,sorted:0,min:Ee,max:-Ee},Vu=(e,t,n,o,s)=>s,fu={show:!0,auto:!0,sorted:0,gaps:Vu,alpha:1,facets:[st({},uu,{scale:"x"}),st({},uu,{scale:"y"})]},du={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Vu,alpha:1,points:{show:ch,filter:null},values:null,min:Ee,max:-Ee,idxs:[],path:null,clip:null};function uh(e,t,n,o,s){return n/10}var Uu={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},fh=st({},Uu,{time:!1,ori:1}),mu={};function Gu(e,t){let n=mu[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,l,r,a,u,f){for(let h=0;h<
n.plots.length;h++)n.plots[h]!=s&&n.plots[h].pub(o,s,l,r,a,u,f)}},e!=null&&(mu[e]=n)),n}var os=1,ui=2;function xo(e,t,n){let o=e.mode,s=e.series[t],l=o==2?e._data[t]:e._data,r=e.scales,a=e.bbox,u=l[0],
f=o==2?l[1]:l[t],h=o==2?r[s.facets[0].scale]:r[e.series[0].scale],g=o==2?r[s.facets[1].scale]:r[s.scale],m=a.left,_=a.top,y=a.width,S=a.height,N=e.valToPosH,A=e.valToPosV;return h.ori==0?n(s,u,f,h,g,N,
A,m,_,y,S,Dl,ls,Fl,Qu,Yu):n(s,u,f,h,g,A,N,_,m,S,y,ql,rs,Mi,Ku,Zu)}function ki(e,t){let n=0,o=0,s=ge(e.bands,bi);for(let l=0;l<s.length;l++){let r=s[l];r.series[0]==t?n=r.dir:r.series[1]==t&&(r.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function dh(e,t,n,o,s){let l=e.mode,r=e.series[t],a=l==2?r.facets[1].scale:r.scale,u=e.scales[a];return s==-1?u.min:s==1?u.max:u.distr==3?u.dir==1?u.min:u.
max:0}function On(e,t,n,o,s,l){return xo(e,t,(r,a,u,f,h,g,m,_,y,S,N)=>{let A=r.pxRound,v=f.dir*(f.ori==0?1:-1),P=f.ori==0?ls:rs,M,U;v==1?(M=n,U=o):(M=o,U=n);let O=A(g(a[M],f,S,_)),ee=A(m(u[M],h,N,y)),
K=A(g(a[U],f,S,_)),ne=A(m(l==1?h.max:h.min,h,N,y)),W=new Path2D(s);return P(W,K,ne),P(W,O,ne),P(W,O,ee),W})}function Ll(e,t,n,o,s,l){let r=null;if(e.length>0){r=new Path2D;let a=t==0?Fl:Mi,u=n;for(let g=0;g<
e.length;g++){let m=e[g];if(m[1]>m[0]){let _=m[0]-u;_>0&&a(r,u,o,_,o+l),u=m[1]}}let f=n+s-u,h=10;f>0&&a(r,u,o-h/2,f,o+l+h)}return r}function mh(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function Si(e,t,n,o,s,l,r){let a=[],u=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let g=f,m=f;if(s==1)for(;++f<=o&&t[f]===null;)m=f;else for(;--f>=n&&t[f]===null;)m=f;let _=l(e[g]),y=m==
g?_:l(e[m]),S=g-s;_=r<=0&&S>=0&&S<u?l(e[S]):_;let A=m+s;y=r>=0&&A>=0&&A<u?l(e[A]):y,y>=_&&a.push([_,y])}return a}function pu(e){return e==0?ku:e==1?ct:t=>_o(t,e)}function Ju(e){let t=e==0?Dl:ql,n=e==0?
(s,l,r,a,u,f)=>{s.arcTo(l,r,a,u,f)}:(s,l,r,a,u,f)=>{s.arcTo(r,l,u,a,f)},o=e==0?(s,l,r,a,u)=>{s.rect(l,r,a,u)}:(s,l,r,a,u)=>{s.rect(r,l,u,a)};return(s,l,r,a,u,f=0,h=0)=>{f==0&&h==0?o(s,l,r,a,u):(f=hn(f,
a/2,u/2),h=hn(h,a/2,u/2),t(s,l+f,r),n(s,l+a,r,l+a,r+u,f),n(s,l+a,r+u,l,r+u,h),n(s,l,r+u,l,r,h),n(s,l,r,l+a,r,f),s.closePath())}}var Dl=(e,t,n)=>{e.moveTo(t,n)},ql=(e,t,n)=>{e.moveTo(n,t)},ls=(e,t,n)=>{
e.lineTo(t,n)},rs=(e,t,n)=>{e.lineTo(n,t)},Fl=Ju(0),Mi=Ju(1),Qu=(e,t,n,o,s,l)=>{e.arc(t,n,o,s,l)},Ku=(e,t,n,o,s,l)=>{e.arc(n,t,o,s,l)},Yu=(e,t,n,o,s,l,r)=>{e.bezierCurveTo(t,n,o,s,l,r)},Zu=(e,t,n,o,s,l,r)=>{
e.bezierCurveTo(n,t,s,o,r,l)};function Xu(e){return(t,n,o,s,l)=>xo(t,n,(r,a,u,f,h,g,m,_,y,S,N)=>{let{pxRound:A,points:v}=r,P,M;f.ori==0?(P=Dl,M=Qu):(P=ql,M=Ku);let U=Ae(v.width*ve,3),O=(v.size-v.width)/
2*ve,ee=Ae(O*2,3),K=new Path2D,ne=new Path2D,{left:W,top:C,width:oe,height:j}=t.bbox;Fl(ne,W-ee,C-ee,oe+ee*2,j+ee*2);let Z=z=>{if(u[z]!=null){let ue=A(g(a[z],f,S,_)),B=A(m(u[z],h,N,y));P(K,ue+O,B),M(K,
ue,B,O,0,Tl*2)}};if(l)l.forEach(Z);else for(let z=o;z<=s;z++)Z(z);return{stroke:U>0?K:null,fill:K,clip:ne,flags:os|ui}})}function ef(e){return(t,n,o,s,l,r)=>{o!=s&&(l!=o&&r!=o&&e(t,n,o),l!=s&&r!=s&&e(
t,n,s),e(t,n,r))}}var ph=ef(ls),hh=ef(rs);function tf(e){let t=ge(e?.alignGaps,0);return(n,o,s,l)=>xo(n,o,(r,a,u,f,h,g,m,_,y,S,N)=>{[s,l]=Al(u,s,l);let A=r.pxRound,v=j=>A(g(j,f,S,_)),P=j=>A(m(j,h,N,y)),
M,U;f.ori==0?(M=ls,U=ph):(M=rs,U=hh);let O=f.dir*(f.ori==0?1:-1),ee={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:os},K=ee.stroke,ne=!1;if(l-s>=S*4){let j=H=>n.posToVal(H,f.key,!0),
Z=null,z=null,ue,B,Nt,Be=v(a[O==1?s:l]),de=v(a[s]),Me=v(a[l]),le=j(O==1?de+1:Me-1);for(let H=O==1?s:l;H>=s&&H<=l;H+=O){let lt=a[H],We=(O==1?lt<le:lt>le)?Be:v(lt),xe=u[H];We==Be?xe!=null?(B=xe,Z==null?
(M(K,We,P(B)),ue=Z=z=B):B<Z?Z=B:B>z&&(z=B)):xe===null&&(ne=!0):(Z!=null&&U(K,Be,P(Z),P(z),P(ue),P(B)),xe!=null?(B=xe,M(K,We,P(B)),Z=z=ue=B):(Z=z=null,xe===null&&(ne=!0)),Be=We,le=j(Be+O))}Z!=null&&Z!=
z&&Nt!=Be&&U(K,Be,P(Z),P(z),P(ue),P(B))}else for(let j=O==1?s:l;j>=s&&j<=l;j+=O){let Z=u[j];Z===null?ne=!0:Z!=null&&M(K,v(a[j]),P(Z))}let[C,oe]=ki(n,o);if(r.fill!=null||C!=0){let j=ee.fill=new Path2D(
K),Z=r.fillTo(n,o,r.min,r.max,C),z=P(Z),ue=v(a[s]),B=v(a[l]);O==-1&&([B,ue]=[ue,B]),M(j,B,z),M(j,ue,z)}if(!r.spanGaps){let j=[];ne&&j.push(...Si(a,u,s,l,O,v,t)),ee.gaps=j=r.gaps(n,o,s,l,j),ee.clip=Ll(
j,f.ori,_,y,S,N)}return oe!=0&&(ee.band=oe==2?[On(n,o,s,l,K,-1),On(n,o,s,l,K,1)]:On(n,o,s,l,K,oe)),ee})}function $h(e){let t=ge(e.align,1),n=ge(e.ascDesc,!1),o=ge(e.alignGaps,0),s=ge(e.extend,!1);return(l,r,a,u)=>xo(
l,r,(f,h,g,m,_,y,S,N,A,v,P)=>{[a,u]=Al(g,a,u);let M=f.pxRound,{left:U,width:O}=l.bbox,ee=de=>M(y(de,m,v,N)),K=de=>M(S(de,_,P,A)),ne=m.ori==0?ls:rs,W={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,
flags:os},C=W.stroke,oe=m.dir*(m.ori==0?1:-1),j=K(g[oe==1?a:u]),Z=ee(h[oe==1?a:u]),z=Z,ue=Z;s&&t==-1&&(ue=U,ne(C,ue,j)),ne(C,Z,j);for(let de=oe==1?a:u;de>=a&&de<=u;de+=oe){let Me=g[de];if(Me==null)continue;
let le=ee(h[de]),H=K(Me);t==1?ne(C,le,j):ne(C,z,H),ne(C,le,H),j=H,z=le}let B=z;s&&t==1&&(B=U+O,ne(C,B,j));let[Nt,Be]=ki(l,r);if(f.fill!=null||Nt!=0){let de=W.fill=new Path2D(C),Me=f.fillTo(l,r,f.min,f.
max,Nt),le=K(Me);ne(de,B,le),ne(de,ue,le)}if(!f.spanGaps){let de=[];de.push(...Si(h,g,a,u,oe,ee,o));let Me=f.width*ve/2,le=n||t==1?Me:-Me,H=n||t==-1?-Me:Me;de.forEach(lt=>{lt[0]+=le,lt[1]+=H}),W.gaps=
de=f.gaps(l,r,a,u,de),W.clip=Ll(de,m.ori,N,A,v,P)}return Be!=0&&(W.band=Be==2?[On(l,r,a,u,C,-1),On(l,r,a,u,C,1)]:On(l,r,a,u,C,Be)),W})}function hu(e,t,n,o,s,l,r=Ee){if(e.length>1){let a=null;for(let u=0,
f=1/0;u<e.length;u++)if(t[u]!==void 0){if(a!=null){let h=ut(e[u]-e[a]);h<f&&(f=h,r=ut(n(e[u],o,s,l)-n(e[a],o,s,l)))}a=u}}return r}function gh(e){e=e||js;let t=ge(e.size,[.6,Ee,1]),n=e.align||0,o=e.gap||
0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let l=ce(s),r=1-t[0],a=ge(t[1],Ee),u=ge(t[2],1),f=ge(e.disp,js),h=ge(e.each,_=>{}),{fill:g,stroke:m}=f;return(_,y,S,N)=>xo(_,y,(A,v,P,M,U,O,ee,K,ne,W,C)=>{
let oe=A.pxRound,j=n,Z=o*ve,z=a*ve,ue=u*ve,B,Nt;M.ori==0?[B,Nt]=l(_,y):[Nt,B]=l(_,y);let Be=M.dir*(M.ori==0?1:-1),de=M.ori==0?Fl:Mi,Me=M.ori==0?h:(q,Ne,rt,Po,eo,gn,to)=>{h(q,Ne,rt,eo,Po,to,gn)},le=ge(
_.bands,bi).find(q=>q.series[0]==y),H=le!=null?le.dir:0,lt=A.fillTo(_,y,A.min,A.max,H),kt=oe(ee(lt,U,C,ne)),We,xe,tn,Ft=W,Je=oe(A.width*ve),$n=!1,Sn=null,Gt=null,Dn=null,So=null;g!=null&&(Je==0||m!=null)&&
($n=!0,Sn=g.values(_,y,S,N),Gt=new Map,new Set(Sn).forEach(q=>{q!=null&&Gt.set(q,new Path2D)}),Je>0&&(Dn=m.values(_,y,S,N),So=new Map,new Set(Dn).forEach(q=>{q!=null&&So.set(q,new Path2D)})));let{x0:Mo,
size:ms}=f;if(Mo!=null&&ms!=null){j=1,v=Mo.values(_,y,S,N),Mo.unit==2&&(v=v.map(rt=>_.posToVal(K+rt*W,M.key,!0)));let q=ms.values(_,y,S,N);ms.unit==2?xe=q[0]*W:xe=O(q[0],M,W,K)-O(0,M,W,K),Ft=hu(v,P,O,
M,W,K,Ft),tn=Ft-xe+Z}else Ft=hu(v,P,O,M,W,K,Ft),tn=Ft*r+Z,xe=Ft-tn;tn<1&&(tn=0),Je>=xe/2&&(Je=0),tn<5&&(oe=ku);let Is=tn>0,Zn=Ft-tn-(Is?Je:0);xe=oe(ii(Zn,ue,z)),We=(j==0?xe/2:j==Be?0:xe)-j*Be*((j==0?Z/
2:0)+(Is?Je/2:0));let St={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},To=$n?null:new Path2D,Mn=null;if(le!=null)Mn=_.data[le.series[1]];else{let{y0:q,y1:Ne}=f;q!=null&&Ne!=null&&(P=Ne.
values(_,y,S,N),Mn=q.values(_,y,S,N))}let Xn=B*xe,te=Nt*xe;for(let q=Be==1?S:N;q>=S&&q<=N;q+=Be){let Ne=P[q];if(Ne==null)continue;if(Mn!=null){let Ot=Mn[q]??0;if(Ne-Ot==0)continue;kt=ee(Ot,U,C,ne)}let rt=M.
distr!=2||f!=null?v[q]:q,Po=O(rt,M,W,K),eo=ee(ge(Ne,lt),U,C,ne),gn=oe(Po-We),to=oe(At(eo,kt)),jt=oe(hn(eo,kt)),Jt=to-jt;if(Ne!=null){let Ot=Ne<0?te:Xn,nn=Ne<0?Xn:te;$n?(Je>0&&Dn[q]!=null&&de(So.get(Dn[q]),
gn,jt+Vt(Je/2),xe,At(0,Jt-Je),Ot,nn),Sn[q]!=null&&de(Gt.get(Sn[q]),gn,jt+Vt(Je/2),xe,At(0,Jt-Je),Ot,nn)):de(To,gn,jt+Vt(Je/2),xe,At(0,Jt-Je),Ot,nn),Me(_,y,q,gn-Je/2,jt,xe+Je,Jt)}}return Je>0?St.stroke=
$n?So:To:$n||(St._fill=A.width==0?A._fill:A._stroke??A._fill,St.width=0),St.fill=$n?Gt:To,St})}function _h(e,t){let n=ge(t?.alignGaps,0);return(o,s,l,r)=>xo(o,s,(a,u,f,h,g,m,_,y,S,N,A)=>{[l,r]=Al(f,l,
r);let v=a.pxRound,P=B=>v(m(B,h,N,y)),M=B=>v(_(B,g,A,S)),U,O,ee;h.ori==0?(U=Dl,ee=ls,O=Yu):(U=ql,ee=rs,O=Zu);let K=h.dir*(h.ori==0?1:-1),ne=P(u[K==1?l:r]),W=ne,C=[],oe=[];for(let B=K==1?l:r;B>=l&&B<=r;B+=
K)if(f[B]!=null){let Be=u[B],de=P(Be);C.push(W=de),oe.push(M(f[B]))}let j={stroke:e(C,oe,U,ee,O,v),fill:null,clip:null,band:null,gaps:null,flags:os},Z=j.stroke,[z,ue]=ki(o,s);if(a.fill!=null||z!=0){let B=j.
fill=new Path2D(Z),Nt=a.fillTo(o,s,a.min,a.max,z),Be=M(Nt);ee(B,W,Be),ee(B,ne,Be)}if(!a.spanGaps){let B=[];B.push(...Si(u,f,l,r,K,P,n)),j.gaps=B=a.gaps(o,s,l,r,B),j.clip=Ll(B,h.ori,y,S,N,A)}return ue!=
0&&(j.band=ue==2?[On(o,s,l,r,Z,-1),On(o,s,l,r,Z,1)]:On(o,s,l,r,Z,ue)),j})}function bh(e){return _h(wh,e)}function wh(e,t,n,o,s,l){let r=e.length;if(r<2)return null;let a=new Path2D;if(n(a,e[0],t[0]),r==
2)o(a,e[1],t[1]);else{let u=Array(r),f=Array(r-1),h=Array(r-1),g=Array(r-1);for(let m=0;m<r-1;m++)h[m]=t[m+1]-t[m],g[m]=e[m+1]-e[m],f[m]=h[m]/g[m];u[0]=f[0];for(let m=1;m<r-1;m++)f[m]===0||f[m-1]===0||
f[m-1]>0!=f[m]>0?u[m]=0:(u[m]=3*(g[m-1]+g[m])/((2*g[m]+g[m-1])/f[m-1]+(g[m]+2*g[m-1])/f[m]),isFinite(u[m])||(u[m]=0));u[r-1]=f[r-2];for(let m=0;m<r-1;m++)s(a,e[m]+g[m]/3,t[m]+u[m]*g[m]/3,e[m+1]-g[m]/3,
t[m+1]-u[m+1]*g[m]/3,e[m+1],t[m+1])}return a}var fi=new Set;function $u(){for(let e of fi)e.syncRect(!0)}ss&&(yo(ep,Xo,$u),yo(tp,Xo,$u,!0),yo(Pl,Xo,()=>{bt.pxRatio=ve}));var yh=tf(),vh=Xu();function gu(e,t,n,o){
return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((l,r)=>di(l,r,t,n))}function xh(e,t){return e.map((n,o)=>o==0?{}:st({},t,n))}function di(e,t,n,o){return st({},t==0?n:o,e)}function nf(e,t,n){
return t==null?ts:[t,n]}var kh=nf;function Sh(e,t,n){return t==null?ts:Cl(t,n,gi,!0)}function of(e,t,n,o){return t==null?ts:Nl(t,n,e.scales[o].log,!1)}var Mh=of;function sf(e,t,n,o){return t==null?ts:
$i(t,n,e.scales[o].log,!1)}var Th=sf;function Ph(e,t,n,o,s){let l=At(Qc(e),Qc(t)),r=t-e,a=pn(s/o*r,n);do{let u=n[a],f=o*u/r;if(f>=s&&l+(u<5?Yn.get(u):0)<=17)return[u,f]}while(++a<n.length);return[0,0]}
function _u(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=ct((n=+s)*ve))+"px"),[e,t,n]}function Ch(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=Ae(t[2]*ve,1);t[0]=t[0].replace(/[0-9.]+px/,n+"\
px"),t[1]=n})}function bt(e,t,n){let o={mode:ge(e.mode,1)},s=o.mode;function l(c,d,p,$){let b=d.valToPct(c);return $+p*(d.dir==-1?1-b:b)}function r(c,d,p,$){let b=d.valToPct(c);return $+p*(d.dir==-1?b:
1-b)}function a(c,d,p,$){return d.ori==0?l(c,d,p,$):r(c,d,p,$)}o.valToPosH=l,o.valToPosV=r;let u=!1;o.status=0;let f=o.root=Xt(Dm);if(e.id!=null&&(f.id=e.id),zt(f,e.class),e.title){let c=Xt(jm,f);c.textContent=
e.title}let h=mn("canvas"),g=o.ctx=h.getContext("2d"),m=Xt(Hm,f);yo("click",m,c=>{c.target===y&&(Le!=jo||ze!=Ho)&&yt.click(o,c)},!0);let _=o.under=Xt(Im,m);m.appendChild(h);let y=o.over=Xt(Bm,m);e=ns(
e);let S=+ge(e.pxAlign,1),N=pu(S);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let A=e.ms||.001,v=o.series=s==1?gu(e.series||[],iu,du,!1):xh(e.series||[null],fu),P=o.axes=gu(e.axes||[],ru,
cu,!0),M=o.scales={},U=o.bands=e.bands||[];U.forEach(c=>{c.fill=ce(c.fill||null),c.dir=ge(c.dir,-1)});let O=s==2?v[1].facets[0].scale:v[0].scale,ee={axes:gd,series:dd},K=(e.drawOrder||["axes","series"]).
map(c=>ee[c]);function ne(c){let d=c.distr==3?p=>Nn(p>0?p:c.clamp(o,p,c.min,c.max,c.key)):c.distr==4?p=>Xr(p,c.asinh):c.distr==100?p=>c.fwd(p):p=>p;return p=>{let $=d(p),{_min:b,_max:w}=c,x=w-b;return($-
b)/x}}function W(c){let d=M[c];if(d==null){let p=(e.scales||js)[c]||js;if(p.from!=null){W(p.from);let $=st({},M[p.from],p,{key:c});$.valToPct=ne($),M[c]=$}else{d=M[c]=st({},c==O?Uu:fh,p),d.key=c;let $=d.
time,b=d.range,w=Kn(b);if((c!=O||s==2&&!$)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?Uc:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?Uc:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&Rl(b))){let x=b;b=
(k,T,R)=>T==null?ts:Cl(T,R,x)}d.range=ce(b||($?kh:c==O?d.distr==3?Mh:d.distr==4?Th:nf:d.distr==3?of:d.distr==4?sf:Sh)),d.auto=ce(w?!1:d.auto),d.clamp=ce(d.clamp||uh),d._min=d._max=null,d.valToPct=ne(d)}}}
W("x"),W("y"),s==1&&v.forEach(c=>{W(c.scale)}),P.forEach(c=>{W(c.scale)});for(let c in e.scales)W(c);let C=M[O],oe=C.distr,j,Z;C.ori==0?(zt(f,qm),j=l,Z=r):(zt(f,Fm),j=r,Z=l);let z={};for(let c in M){let d=M[c];
(d.min!=null||d.max!=null)&&(z[c]={min:d.min,max:d.max},d.min=d.max=null)}let ue=e.tzDate||(c=>new Date(ct(c/A))),B=e.fmtDate||wi,Nt=A==1?qp(ue):Hp(ue),Be=ou(ue,nu(A==1?Dp:jp,B)),de=lu(ue,su(Bp,B)),Me=[],
le=o.legend=st({},Vp,e.legend),H=o.cursor=st({},Yp,{drag:{y:s==2}},e.cursor),lt=le.show,kt=H.show,We=le.markers;le.idxs=Me,We.width=ce(We.width),We.dash=ce(We.dash),We.stroke=ce(We.stroke),We.fill=ce(
We.fill);let xe,tn,Ft,Je=[],$n=[],Sn,Gt=!1,Dn={};if(le.live){let c=v[1]?v[1].values:null;Gt=c!=null,Sn=Gt?c(o,1,0):{_:0};for(let d in Sn)Dn[d]=pi}if(lt)if(xe=mn("table",Jm,f),Ft=mn("tbody",null,xe),le.
mount(o,xe),Gt){tn=mn("thead",null,xe,Ft);let c=mn("tr",null,tn);mn("th",null,c);for(var So in Sn)mn("th",Oc,c).textContent=So}else zt(xe,Km),le.live&&zt(xe,Qm);let Mo={show:!0},ms={show:!1};function Is(c,d){
if(d==0&&(Gt||!le.live||s==2))return ts;let p=[],$=mn("tr",Ym,Ft,Ft.childNodes[d]);zt($,c.class),c.show||zt($,wo);let b=mn("th",null,$);if(We.show){let k=Xt(Zm,b);if(d>0){let T=We.width(o,d);T&&(k.style.
border=T+"px "+We.dash(o,d)+" "+We.stroke(o,d)),k.style.background=We.fill(o,d)}}let w=Xt(Oc,b);c.label instanceof HTMLElement?w.appendChild(c.label):w.textContent=c.label,d>0&&(We.show||(w.style.color=
c.width>0?We.stroke(o,d):We.fill(o,d)),St("click",b,k=>{if(H._lock)return;oo(k);let T=v.indexOf(c);if((k.ctrlKey||k.metaKey)!=le.isolate){let R=v.some((L,F)=>F>0&&F!=T&&L.show);v.forEach((L,F)=>{F>0&&
bn(F,R?F==T?Mo:ms:Mo,!0,ot.setSeries)})}else bn(T,{show:!c.show},!0,ot.setSeries)},!1),Eo&&St(qc,b,k=>{H._lock||(oo(k),bn(v.indexOf(c),Bo,!0,ot.setSeries))},!1));for(var x in Sn){let k=mn("td",Xm,$);k.
textContent="--",p.push(k)}return[$,p]}let Zn=new Map;function St(c,d,p,$=!0){let b=Zn.get(d)||{},w=H.bind[c](o,d,p,$);w&&(yo(c,d,b[c]=w),Zn.set(d,b))}function To(c,d,p){let $=Zn.get(d)||{};for(let b in $)
(c==null||b==c)&&(ri(b,d,$[b]),delete $[b]);c==null&&Zn.delete(d)}let Mn=0,Xn=0,te=0,q=0,Ne=0,rt=0,Po=Ne,eo=rt,gn=te,to=q,jt=0,Jt=0,Ot=0,nn=0;o.bbox={};let zl=!1,Bs=!1,Co=!1,no=!1,Ws=!1,Qt=!1;function Vl(c,d,p){
(p||c!=o.width||d!=o.height)&&Di(c,d),Lo(!1),Co=!0,Bs=!0,Do()}function Di(c,d){o.width=Mn=te=c,o.height=Xn=q=d,Ne=rt=0,ld(),rd();let p=o.bbox;jt=p.left=_o(Ne*ve,.5),Jt=p.top=_o(rt*ve,.5),Ot=p.width=_o(
te*ve,.5),nn=p.height=_o(q*ve,.5)}let nd=3;function od(){let c=!1,d=0;for(;!c;){d++;let p=hd(d),$=$d(d);c=d==nd||p&&$,c||(Di(o.width,o.height),Bs=!0)}}function sd({width:c,height:d}){Vl(c,d)}o.setSize=
sd;function ld(){let c=!1,d=!1,p=!1,$=!1;P.forEach((b,w)=>{if(b.show&&b._show){let{side:x,_size:k}=b,T=x%2,R=b.label!=null?b.labelSize:0,L=k+R;L>0&&(T?(te-=L,x==3?(Ne+=L,$=!0):p=!0):(q-=L,x==0?(rt+=L,
c=!0):d=!0))}}),so[0]=c,so[1]=p,so[2]=d,so[3]=$,te-=qn[1]+qn[3],Ne+=qn[3],q-=qn[2]+qn[0],rt+=qn[0]}function rd(){let c=Ne+te,d=rt+q,p=Ne,$=rt;function b(w,x){switch(w){case 1:return c+=x,c-x;case 2:return d+=
x,d-x;case 3:return p-=x,p+x;case 0:return $-=x,$+x}}P.forEach((w,x)=>{if(w.show&&w._show){let k=w.side;w._pos=b(k,w._size),w.label!=null&&(w._lpos=b(k,w.labelSize))}})}if(H.dataIdx==null){let c=H.hover,
d=c.skip=new Set(c.skip??[]);d.add(void 0);let p=c.prox=ce(c.prox),$=c.bias??=0;H.dataIdx=(b,w,x,k)=>{if(w==0)return x;let T=x,R=p(b,w,x,k)??Ee,L=R>=0&&R<Ee,F=C.ori==0?te:q,X=H.left,_e=t[0],me=t[w];if(d.
has(me[x])){T=null;let ie=null,J=null,I;if($==0||$==-1)for(I=x;ie==null&&I-- >0;)d.has(me[I])||(ie=I);if($==0||$==1)for(I=x;J==null&&I++<me.length;)d.has(me[I])||(J=I);if(ie!=null||J!=null)if(L){let qe=ie==
null?-1/0:j(_e[ie],C,F,0),Ye=J==null?1/0:j(_e[J],C,F,0),$t=X-qe,Te=Ye-X;$t<=Te?$t<=R&&(T=ie):Te<=R&&(T=J)}else T=J==null?ie:ie==null?J:x-ie<=J-x?ie:J}else L&&ut(X-j(_e[x],C,F,0))>R&&(T=null);return T}}
let oo=c=>{H.event=c};H.idxs=Me,H._lock=!1;let vt=H.points;vt.show=ce(vt.show),vt.size=ce(vt.size),vt.stroke=ce(vt.stroke),vt.width=ce(vt.width),vt.fill=ce(vt.fill);let _n=o.focus=st({},e.focus||{alpha:.3},
H.focus),Eo=_n.prox>=0,Ao=Eo&&vt.one,Kt=[],No=[],Oo=[];function qi(c,d){let p=vt.show(o,d);if(p instanceof HTMLElement)return zt(p,Gm),zt(p,c.class),xn(p,-10,-10,te,q),y.insertBefore(p,Kt[d]),p}function Fi(c,d){
if(s==1||d>0){let p=s==1&&M[c.scale].time,$=c.value;c.value=p?Zc($)?lu(ue,su($,B)):$||de:$||ih,c.label=c.label||(p?Xp:Zp)}if(Ao||d>0){c.width=c.width==null?1:c.width,c.paths=c.paths||yh||fp,c.fillTo=ce(
c.fillTo||dh),c.pxAlign=+ge(c.pxAlign,S),c.pxRound=pu(c.pxAlign),c.stroke=ce(c.stroke||null),c.fill=ce(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let p=ah(At(1,c.width),1),$=c.points=st({},
{size:p,width:At(1,p*.2),stroke:c.stroke,space:p*2,paths:vh,_stroke:null,_fill:null},c.points);$.show=ce($.show),$.filter=ce($.filter),$.fill=ce($.fill),$.stroke=ce($.stroke),$.paths=ce($.paths),$.pxAlign=
c.pxAlign}if(lt){let p=Is(c,d);Je.splice(d,0,p[0]),$n.splice(d,0,p[1]),le.values.push(null)}if(kt){Me.splice(d,0,null);let p=null;Ao?d==0&&(p=qi(c,d)):d>0&&(p=qi(c,d)),Kt.splice(d,0,p),No.splice(d,0,0),
Oo.splice(d,0,0)}ht("addSeries",d)}function id(c,d){d=d??v.length,c=s==1?di(c,d,iu,du):di(c,d,{},fu),v.splice(d,0,c),Fi(v[d],d)}o.addSeries=id;function ad(c){if(v.splice(c,1),lt){le.values.splice(c,1),
$n.splice(c,1);let d=Je.splice(c,1)[0];To(null,d.firstChild),d.remove()}kt&&(Me.splice(c,1),Kt.splice(c,1)[0].remove(),No.splice(c,1),Oo.splice(c,1)),ht("delSeries",c)}o.delSeries=ad;let so=[!1,!1,!1,
!1];function cd(c,d){if(c._show=c.show,c.show){let p=c.side%2,$=M[c.scale];$==null&&(c.scale=p?v[1].scale:O,$=M[c.scale]);let b=$.time;c.size=ce(c.size),c.space=ce(c.space),c.rotate=ce(c.rotate),Kn(c.
incrs)&&c.incrs.forEach(x=>{!Yn.has(x)&&Yn.set(x,Tu(x))}),c.incrs=ce(c.incrs||($.distr==2?Op:b?A==1?Lp:Fp:bo)),c.splits=ce(c.splits||(b&&$.distr==1?Nt:$.distr==3?ai:$.distr==4?nh:th)),c.stroke=ce(c.stroke),
c.grid.stroke=ce(c.grid.stroke),c.ticks.stroke=ce(c.ticks.stroke),c.border.stroke=ce(c.border.stroke);let w=c.values;c.values=Kn(w)&&!Kn(w[0])?ce(w):b?Kn(w)?ou(ue,nu(w,B)):Zc(w)?Ip(ue,w):w||Be:w||eh,c.
filter=ce(c.filter||($.distr>=3&&$.log==10?lh:$.distr==3&&$.log==2?rh:Su)),c.font=_u(c.font),c.labelFont=_u(c.labelFont),c._size=c.size(o,null,d,0),c._space=c._rotate=c._incrs=c._found=c._splits=c._values=
null,c._size>0&&(so[d]=!0,c._el=Xt(Wm,m))}}function ps(c,d,p,$){let[b,w,x,k]=p,T=d%2,R=0;return T==0&&(k||w)&&(R=d==0&&!b||d==2&&!x?ct(ru.size/3):0),T==1&&(b||x)&&(R=d==1&&!w||d==3&&!k?ct(cu.size/2):0),
R}let ji=o.padding=(e.padding||[ps,ps,ps,ps]).map(c=>ce(ge(c,ps))),qn=o._padding=ji.map((c,d)=>c(o,d,so,0)),wt,ft=null,dt=null,zs=s==1?v[0].idxs:null,on=null,hs=!1;function Hi(c,d){if(t=c??[],o.data=o.
_data=t,s==2){wt=0;for(let p=1;p<v.length;p++)wt+=t[p][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),on=t[0],wt=on.length;let p=t;if(oe==2){p=t.slice();let $=p[0]=Array(wt);for(let b=0;b<wt;b++)
$[b]=b}o._data=t=p}if(Lo(!0),ht("setData"),oe==2&&(Co=!0),d!==!1){let p=C;p.auto(o,hs)?Ul():jn(O,p.min,p.max),no=no||H.left>=0,Qt=!0,Do()}}o.setData=Hi;function Ul(){hs=!0;let c,d;s==1&&(wt>0?(ft=zs[0]=
0,dt=zs[1]=wt-1,c=t[0][ft],d=t[0][dt],oe==2?(c=ft,d=dt):c==d&&(oe==3?[c,d]=Nl(c,c,C.log,!1):oe==4?[c,d]=$i(c,c,C.log,!1):C.time?d=c+ct(86400/A):[c,d]=Cl(c,d,gi,!0))):(ft=zs[0]=c=null,dt=zs[1]=d=null)),
jn(O,c,d)}let Vs,Ro,Gl,Jl,Ql,Kl,Yl,Zl,Xl,Rt;function Ii(c,d,p,$,b,w){c??=Lc,p??=bi,$??="butt",b??=Lc,w??="round",c!=Vs&&(g.strokeStyle=Vs=c),b!=Ro&&(g.fillStyle=Ro=b),d!=Gl&&(g.lineWidth=Gl=d),w!=Ql&&
(g.lineJoin=Ql=w),$!=Kl&&(g.lineCap=Kl=$),p!=Jl&&g.setLineDash(Jl=p)}function Bi(c,d,p,$){d!=Ro&&(g.fillStyle=Ro=d),c!=Yl&&(g.font=Yl=c),p!=Zl&&(g.textAlign=Zl=p),$!=Xl&&(g.textBaseline=Xl=$)}function er(c,d,p,$,b=0){
if($.length>0&&c.auto(o,hs)&&(d==null||d.min==null)){let w=ge(ft,0),x=ge(dt,$.length-1),k=p.min==null?lp($,w,x,b,c.distr==3):[p.min,p.max];c.min=hn(c.min,p.min=k[0]),c.max=At(c.max,p.max=k[1])}}let Wi={
min:null,max:null};function ud(){for(let $ in M){let b=M[$];z[$]==null&&(b.min==null||z[O]!=null&&b.auto(o,hs))&&(z[$]=Wi)}for(let $ in M){let b=M[$];z[$]==null&&b.from!=null&&z[b.from]!=null&&(z[$]=Wi)}
z[O]!=null&&Lo(!0);let c={};for(let $ in z){let b=z[$];if(b!=null){let w=c[$]=ns(M[$],pp);if(b.min!=null)st(w,b);else if($!=O||s==2)if(wt==0&&w.from==null){let x=w.range(o,null,null,$);w.min=x[0],w.max=
x[1]}else w.min=Ee,w.max=-Ee}}if(wt>0){v.forEach(($,b)=>{if(s==1){let w=$.scale,x=z[w];if(x==null)return;let k=c[w];if(b==0){let T=k.range(o,k.min,k.max,w);k.min=T[0],k.max=T[1],ft=pn(k.min,t[0]),dt=pn(
k.max,t[0]),dt-ft>1&&(t[0][ft]<k.min&&ft++,t[0][dt]>k.max&&dt--),$.min=on[ft],$.max=on[dt]}else $.show&&$.auto&&er(k,x,$,t[b],$.sorted);$.idxs[0]=ft,$.idxs[1]=dt}else if(b>0&&$.show&&$.auto){let[w,x]=$.
facets,k=w.scale,T=x.scale,[R,L]=t[b],F=c[k],X=c[T];F!=null&&er(F,z[k],w,R,w.sorted),X!=null&&er(X,z[T],x,L,x.sorted),$.min=x.min,$.max=x.max}});for(let $ in c){let b=c[$],w=z[$];if(b.from==null&&(w==
null||w.min==null)){let x=b.range(o,b.min==Ee?null:b.min,b.max==-Ee?null:b.max,$);b.min=x[0],b.max=x[1]}}}for(let $ in c){let b=c[$];if(b.from!=null){let w=c[b.from];if(w.min==null)b.min=b.max=null;else{
let x=b.range(o,w.min,w.max,$);b.min=x[0],b.max=x[1]}}}let d={},p=!1;for(let $ in c){let b=c[$],w=M[$];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let x=w.distr;w._min=x==3?Nn(w.min):x==4?Xr(
w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?Nn(w.max):x==4?Xr(w.max,w.asinh):x==100?w.fwd(w.max):w.max,d[$]=p=!0}}if(p){v.forEach(($,b)=>{s==2?b>0&&d.y&&($._paths=null):d[$.scale]&&($._paths=
null)});for(let $ in d)Co=!0,ht("setScale",$);kt&&H.left>=0&&(no=Qt=!0)}for(let $ in z)z[$]=null}function fd(c){let d=ii(ft-1,0,wt-1),p=ii(dt+1,0,wt-1);for(;c[d]==null&&d>0;)d--;for(;c[p]==null&&p<wt-
1;)p++;return[d,p]}function dd(){if(wt>0){let c=v.some(d=>d._focus)&&Rt!=_n.alpha;c&&(g.globalAlpha=Rt=_n.alpha),v.forEach((d,p)=>{if(p>0&&d.show&&(zi(p,!1),zi(p,!0),d._paths==null)){let $=Rt;Rt!=d.alpha&&
(g.globalAlpha=Rt=d.alpha);let b=s==2?[0,t[p][0].length-1]:fd(t[p]);d._paths=d.paths(o,p,b[0],b[1]),Rt!=$&&(g.globalAlpha=Rt=$)}}),v.forEach((d,p)=>{if(p>0&&d.show){let $=Rt;Rt!=d.alpha&&(g.globalAlpha=
Rt=d.alpha),d._paths!=null&&Vi(p,!1);{let b=d._paths!=null?d._paths.gaps:null,w=d.points.show(o,p,ft,dt,b),x=d.points.filter(o,p,w,b);(w||x)&&(d.points._paths=d.points.paths(o,p,ft,dt,x),Vi(p,!0))}Rt!=
$&&(g.globalAlpha=Rt=$),ht("drawSeries",p)}}),c&&(g.globalAlpha=Rt=1)}}function zi(c,d){let p=d?v[c].points:v[c];p._stroke=p.stroke(o,c),p._fill=p.fill(o,c)}function Vi(c,d){let p=d?v[c].points:v[c],{
stroke:$,fill:b,clip:w,flags:x,_stroke:k=p._stroke,_fill:T=p._fill,_width:R=p.width}=p._paths;R=Ae(R*ve,3);let L=null,F=R%2/2;d&&T==null&&(T=R>0?"#fff":k);let X=p.pxAlign==1&&F>0;if(X&&g.translate(F,F),
!d){let _e=jt-R/2,me=Jt-R/2,ie=Ot+R,J=nn+R;L=new Path2D,L.rect(_e,me,ie,J)}d?tr(k,R,p.dash,p.cap,T,$,b,x,w):md(c,k,R,p.dash,p.cap,T,$,b,x,L,w),X&&g.translate(-F,-F)}function md(c,d,p,$,b,w,x,k,T,R,L){
let F=!1;T!=0&&U.forEach((X,_e)=>{if(X.series[0]==c){let me=v[X.series[1]],ie=t[X.series[1]],J=(me._paths||js).band;Kn(J)&&(J=X.dir==1?J[0]:J[1]);let I,qe=null;me.show&&J&&ip(ie,ft,dt)?(qe=X.fill(o,_e)||
w,I=me._paths.clip):J=null,tr(d,p,$,b,qe,x,k,T,R,L,I,J),F=!0}}),F||tr(d,p,$,b,w,x,k,T,R,L)}let Ui=os|ui;function tr(c,d,p,$,b,w,x,k,T,R,L,F){Ii(c,d,p,$,b),(T||R||F)&&(g.save(),T&&g.clip(T),R&&g.clip(R)),
F?(k&Ui)==Ui?(g.clip(F),L&&g.clip(L),Gs(b,x),Us(c,w,d)):k&ui?(Gs(b,x),g.clip(F),Us(c,w,d)):k&os&&(g.save(),g.clip(F),L&&g.clip(L),Gs(b,x),g.restore(),Us(c,w,d)):(Gs(b,x),Us(c,w,d)),(T||R||F)&&g.restore()}
function Us(c,d,p){p>0&&(d instanceof Map?d.forEach(($,b)=>{g.strokeStyle=Vs=b,g.stroke($)}):d!=null&&c&&g.stroke(d))}function Gs(c,d){d instanceof Map?d.forEach((p,$)=>{g.fillStyle=Ro=$,g.fill(p)}):d!=
null&&c&&g.fill(d)}function pd(c,d,p,$){let b=P[c],w;if($<=0)w=[0,0];else{let x=b._space=b.space(o,c,d,p,$),k=b._incrs=b.incrs(o,c,d,p,$,x);w=Ph(d,p,k,$,x)}return b._found=w}function nr(c,d,p,$,b,w,x,k,T,R){
let L=x%2/2;S==1&&g.translate(L,L),Ii(k,x,T,R,k),g.beginPath();let F,X,_e,me,ie=b+($==0||$==3?-w:w);p==0?(X=b,me=ie):(F=b,_e=ie);for(let J=0;J<c.length;J++)d[J]!=null&&(p==0?F=_e=c[J]:X=me=c[J],g.moveTo(
F,X),g.lineTo(_e,me));g.stroke(),S==1&&g.translate(-L,-L)}function hd(c){let d=!0;return P.forEach((p,$)=>{if(!p.show)return;let b=M[p.scale];if(b.min==null){p._show&&(d=!1,p._show=!1,Lo(!1));return}else
p._show||(d=!1,p._show=!0,Lo(!1));let w=p.side,x=w%2,{min:k,max:T}=b,[R,L]=pd($,k,T,x==0?te:q);if(L==0)return;let F=b.distr==2,X=p._splits=p.splits(o,$,k,T,R,L,F),_e=b.distr==2?X.map(I=>on[I]):X,me=b.
distr==2?on[X[1]]-on[X[0]]:R,ie=p._values=p.values(o,p.filter(o,_e,$,L,me),$,L,me);p._rotate=w==2?p.rotate(o,ie,$,L):0;let J=p._size;p._size=en(p.size(o,ie,$,c)),J!=null&&p._size!=J&&(d=!1)}),d}function $d(c){
let d=!0;return ji.forEach((p,$)=>{let b=p(o,$,so,c);b!=qn[$]&&(d=!1),qn[$]=b}),d}function gd(){for(let c=0;c<P.length;c++){let d=P[c];if(!d.show||!d._show)continue;let p=d.side,$=p%2,b,w,x=d.stroke(o,
c),k=p==0||p==3?-1:1,[T,R]=d._found;if(d.label!=null){let Tt=d.labelGap*k,Bt=ct((d._lpos+Tt)*ve);Bi(d.labelFont[0],x,"center",p==2?"top":Rc),g.save(),$==1?(b=w=0,g.translate(Bt,ct(Jt+nn/2)),g.rotate((p==
3?-Tl:Tl)/2)):(b=ct(jt+Ot/2),w=Bt);let io=xu(d.label)?d.label(o,c,T,R):d.label;g.fillText(io,b,w),g.restore()}if(R==0)continue;let L=M[d.scale],F=$==0?Ot:nn,X=$==0?jt:Jt,_e=d._splits,me=L.distr==2?_e.
map(Tt=>on[Tt]):_e,ie=L.distr==2?on[_e[1]]-on[_e[0]]:T,J=d.ticks,I=d.border,qe=J.show?J.size:0,Ye=ct(qe*ve),$t=ct((d.alignTo==2?d._size-qe-d.gap:d.gap)*ve),Te=d._rotate*-Tl/180,Ze=N(d._pos*ve),Ht=(Ye+
$t)*k,Mt=Ze+Ht;w=$==0?Mt:0,b=$==1?Mt:0;let Yt=d.font[0],sn=d.align==1?Yo:d.align==2?Kr:Te>0?Yo:Te<0?Kr:$==0?"center":p==3?Kr:Yo,yn=Te||$==1?"middle":p==2?"top":Rc;Bi(Yt,x,sn,yn);let It=d.font[1]*d.lineGap,
Zt=_e.map(Tt=>N(a(Tt,L,F,X))),ln=d._values;for(let Tt=0;Tt<ln.length;Tt++){let Bt=ln[Tt];if(Bt!=null){$==0?b=Zt[Tt]:w=Zt[Tt],Bt=""+Bt;let io=Bt.indexOf(`
`)==-1?[Bt]:Bt.split(/\n/gm);for(let Pt=0;Pt<io.length;Pt++){let fa=io[Pt];Te?(g.save(),g.translate(b,w+Pt*It),g.rotate(Te),g.fillText(fa,0,0),g.restore()):g.fillText(fa,b,w+Pt*It)}}}J.show&&nr(Zt,J.filter(
o,me,c,R,ie),$,p,Ze,Ye,Ae(J.width*ve,3),J.stroke(o,c),J.dash,J.cap);let vn=d.grid;vn.show&&nr(Zt,vn.filter(o,me,c,R,ie),$,$==0?2:1,$==0?Jt:jt,$==0?nn:Ot,Ae(vn.width*ve,3),vn.stroke(o,c),vn.dash,vn.cap),
I.show&&nr([Ze],[1],$==0?1:0,$==0?1:2,$==1?Jt:jt,$==1?nn:Ot,Ae(I.width*ve,3),I.stroke(o,c),I.dash,I.cap)}ht("drawAxes")}function Lo(c){v.forEach((d,p)=>{p>0&&(d._paths=null,c&&(s==1?(d.min=null,d.max=
null):d.facets.forEach($=>{$.min=null,$.max=null})))})}let Js=!1,or=!1,$s=[];function _d(){or=!1;for(let c=0;c<$s.length;c++)ht(...$s[c]);$s.length=0}function Do(){Js||(yp(Gi),Js=!0)}function bd(c,d=!1){
Js=!0,or=d,c(o),Gi(),d&&$s.length>0&&queueMicrotask(_d)}o.batch=bd;function Gi(){if(zl&&(ud(),zl=!1),Co&&(od(),Co=!1),Bs){if(Ie(_,Yo,Ne),Ie(_,"top",rt),Ie(_,Ls,te),Ie(_,Ds,q),Ie(y,Yo,Ne),Ie(y,"top",rt),
Ie(y,Ls,te),Ie(y,Ds,q),Ie(m,Ls,Mn),Ie(m,Ds,Xn),h.width=ct(Mn*ve),h.height=ct(Xn*ve),P.forEach(({_el:c,_show:d,_size:p,_pos:$,side:b})=>{if(c!=null)if(d){let w=b===3||b===0?p:0,x=b%2==1;Ie(c,x?"left":"\
top",$-w),Ie(c,x?"width":"height",p),Ie(c,x?"top":"left",x?rt:Ne),Ie(c,x?"height":"width",x?q:te),li(c,wo)}else zt(c,wo)}),Vs=Ro=Gl=Ql=Kl=Yl=Zl=Xl=Jl=null,Rt=1,bs(!0),Ne!=Po||rt!=eo||te!=gn||q!=to){Lo(
!1);let c=te/gn,d=q/to;if(kt&&!no&&H.left>=0){H.left*=c,H.top*=d,qo&&xn(qo,ct(H.left),0,te,q),Fo&&xn(Fo,0,ct(H.top),te,q);for(let p=0;p<Kt.length;p++){let $=Kt[p];$!=null&&(No[p]*=c,Oo[p]*=d,xn($,en(No[p]),
en(Oo[p]),te,q))}}if(De.show&&!Ws&&De.left>=0&&De.width>0){De.left*=c,De.width*=c,De.top*=d,De.height*=d;for(let p in cr)Ie(Io,p,De[p])}Po=Ne,eo=rt,gn=te,to=q}ht("setSize"),Bs=!1}Mn>0&&Xn>0&&(g.clearRect(
0,0,h.width,h.height),ht("drawClear"),K.forEach(c=>c()),ht("draw")),De.show&&Ws&&(Qs(De),Ws=!1),kt&&no&&(ro(null,!0,!1),no=!1),le.show&&le.live&&Qt&&(ir(),Qt=!1),u||(u=!0,o.status=1,ht("ready")),hs=!1,
Js=!1}o.redraw=(c,d)=>{Co=d||!1,c!==!1?jn(O,C.min,C.max):Do()};function sr(c,d){let p=M[c];if(p.from==null){if(wt==0){let $=p.range(o,d.min,d.max,c);d.min=$[0],d.max=$[1]}if(d.min>d.max){let $=d.min;d.
min=d.max,d.max=$}if(wt>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;c==O&&p.distr==2&&wt>0&&(d.min=pn(d.min,t[0]),d.max=pn(d.max,t[0]),d.min==d.max&&d.max++),z[c]=d,zl=!0,Do()}}o.setScale=sr;
let lr,rr,qo,Fo,Ji,Qi,jo,Ho,Ki,Yi,Le,ze,Fn=!1,yt=H.drag,mt=yt.x,pt=yt.y;kt&&(H.x&&(lr=Xt(Vm,y)),H.y&&(rr=Xt(Um,y)),C.ori==0?(qo=lr,Fo=rr):(qo=rr,Fo=lr),Le=H.left,ze=H.top);let De=o.select=st({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),Io=De.show?Xt(zm,De.over?y:_):null;function Qs(c,d){if(De.show){for(let p in c)De[p]=c[p],p in cr&&Ie(Io,p,c[p]);d!==!1&&ht("setSelect")}}o.setSelect=Qs;
function wd(c){if(v[c].show)lt&&li(Je[c],wo);else if(lt&&zt(Je[c],wo),kt){let p=Ao?Kt[0]:Kt[c];p!=null&&xn(p,-10,-10,te,q)}}function jn(c,d,p){sr(c,{min:d,max:p})}function bn(c,d,p,$){d.focus!=null&&Sd(
c),d.show!=null&&v.forEach((b,w)=>{w>0&&(c==w||c==null)&&(b.show=d.show,wd(w),s==2?(jn(b.facets[0].scale,null,null),jn(b.facets[1].scale,null,null)):jn(b.scale,null,null),Do())}),p!==!1&&ht("setSeries",
c,d),$&&ws("setSeries",o,c,d)}o.setSeries=bn;function yd(c,d){st(U[c],d)}function vd(c,d){c.fill=ce(c.fill||null),c.dir=ge(c.dir,-1),d=d??U.length,U.splice(d,0,c)}function xd(c){c==null?U.length=0:U.splice(
c,1)}o.addBand=vd,o.setBand=yd,o.delBand=xd;function kd(c,d){v[c].alpha=d,kt&&Kt[c]!=null&&(Kt[c].style.opacity=d),lt&&Je[c]&&(Je[c].style.opacity=d)}let Tn,Hn,lo,Bo={focus:!0};function Sd(c){if(c!=lo){
let d=c==null,p=_n.alpha!=1;v.forEach(($,b)=>{if(s==1||b>0){let w=d||b==0||b==c;$._focus=d?null:w,p&&kd(b,w?1:_n.alpha)}}),lo=c,p&&Do()}}lt&&Eo&&St(Fc,xe,c=>{H._lock||(oo(c),lo!=null&&bn(null,Bo,!0,ot.
setSeries))});function wn(c,d,p){let $=M[d];p&&(c=c/ve-($.ori==1?rt:Ne));let b=te;$.ori==1&&(b=q,c=b-c),$.dir==-1&&(c=b-c);let w=$._min,x=$._max,k=c/b,T=w+(x-w)*k,R=$.distr;return R==3?es(10,T):R==4?cp(
T,$.asinh):R==100?$.bwd(T):T}function Md(c,d){let p=wn(c,O,d);return pn(p,t[0],ft,dt)}o.valToIdx=c=>pn(c,t[0]),o.posToIdx=Md,o.posToVal=wn,o.valToPos=(c,d,p)=>M[d].ori==0?l(c,M[d],p?Ot:te,p?jt:0):r(c,
M[d],p?nn:q,p?Jt:0),o.setCursor=(c,d,p)=>{Le=c.left,ze=c.top,ro(null,d,p)};function Zi(c,d){Ie(Io,Yo,De.left=c),Ie(Io,Ls,De.width=d)}function Xi(c,d){Ie(Io,"top",De.top=c),Ie(Io,Ds,De.height=d)}let gs=C.
ori==0?Zi:Xi,_s=C.ori==1?Zi:Xi;function Td(){if(lt&&le.live)for(let c=s==2?1:0;c<v.length;c++){if(c==0&&Gt)continue;let d=le.values[c],p=0;for(let $ in d)$n[c][p++].firstChild.nodeValue=d[$]}}function ir(c,d){
if(c!=null&&(c.idxs?c.idxs.forEach((p,$)=>{Me[$]=p}):mp(c.idx)||Me.fill(c.idx),le.idx=Me[0]),lt&&le.live){for(let p=0;p<v.length;p++)(p>0||s==1&&!Gt)&&Pd(p,Me[p]);Td()}Qt=!1,d!==!1&&ht("setLegend")}o.
setLegend=ir;function Pd(c,d){let p=v[c],$=c==0&&oe==2?on:t[c],b;Gt?b=p.values(o,c,d)??Dn:(b=p.value(o,d==null?null:$[d],c,d),b=b==null?Dn:{_:b}),le.values[c]=b}function ro(c,d,p){Ki=Le,Yi=ze,[Le,ze]=
H.move(o,Le,ze),H.left=Le,H.top=ze,kt&&(qo&&xn(qo,ct(Le),0,te,q),Fo&&xn(Fo,0,ct(ze),te,q));let $,b=ft>dt;Tn=Ee,Hn=null;let w=C.ori==0?te:q,x=C.ori==1?te:q;if(Le<0||wt==0||b){$=H.idx=null;for(let k=0;k<
v.length;k++){let T=Kt[k];T!=null&&xn(T,-10,-10,te,q)}Eo&&bn(null,Bo,!0,c==null&&ot.setSeries),le.live&&(Me.fill($),Qt=!0)}else{let k,T,R;s==1&&(k=C.ori==0?Le:ze,T=wn(k,O),$=H.idx=pn(T,t[0],ft,dt),R=j(
t[0][$],C,w,0));let L=-10,F=-10,X=0,_e=0,me=!0,ie="",J="";for(let I=s==2?1:0;I<v.length;I++){let qe=v[I],Ye=Me[I],$t=Ye==null?null:s==1?t[I][Ye]:t[I][1][Ye],Te=H.dataIdx(o,I,$,T),Ze=Te==null?null:s==1?
t[I][Te]:t[I][1][Te];if(Qt=Qt||Ze!=$t||Te!=Ye,Me[I]=Te,I>0&&qe.show){let Ht=Te==null?-10:Te==$?R:j(s==1?t[0][Te]:t[I][0][Te],C,w,0),Mt=Ze==null?-10:Z(Ze,s==1?M[qe.scale]:M[qe.facets[1].scale],x,0);if(Eo&&
Ze!=null){let Yt=C.ori==1?Le:ze,sn=ut(_n.dist(o,I,Te,Mt,Yt));if(sn<Tn){let yn=_n.bias;if(yn!=0){let It=wn(Yt,qe.scale),Zt=Ze>=0?1:-1,ln=It>=0?1:-1;ln==Zt&&(ln==1?yn==1?Ze>=It:Ze<=It:yn==1?Ze<=It:Ze>=It)&&
(Tn=sn,Hn=I)}else Tn=sn,Hn=I}}if(Qt||Ao){let Yt,sn;C.ori==0?(Yt=Ht,sn=Mt):(Yt=Mt,sn=Ht);let yn,It,Zt,ln,vn,Tt,Bt=!0,io=vt.bbox;if(io!=null){Bt=!1;let Pt=io(o,I);Zt=Pt.left,ln=Pt.top,yn=Pt.width,It=Pt.
height}else Zt=Yt,ln=sn,yn=It=vt.size(o,I);if(Tt=vt.fill(o,I),vn=vt.stroke(o,I),Ao)I==Hn&&Tn<=_n.prox&&(L=Zt,F=ln,X=yn,_e=It,me=Bt,ie=Tt,J=vn);else{let Pt=Kt[I];Pt!=null&&(No[I]=Zt,Oo[I]=ln,Vc(Pt,yn,It,
Bt),Wc(Pt,Tt,vn),xn(Pt,en(Zt),en(ln),te,q))}}}}if(Ao){let I=_n.prox,qe=lo==null?Tn<=I:Tn>I||Hn!=lo;if(Qt||qe){let Ye=Kt[0];Ye!=null&&(No[0]=L,Oo[0]=F,Vc(Ye,X,_e,me),Wc(Ye,ie,J),xn(Ye,en(L),en(F),te,q))}}}
if(De.show&&Fn)if(c!=null){let[k,T]=ot.scales,[R,L]=ot.match,[F,X]=c.cursor.sync.scales,_e=c.cursor.drag;if(mt=_e._x,pt=_e._y,mt||pt){let{left:me,top:ie,width:J,height:I}=c.select,qe=c.scales[F].ori,Ye=c.
posToVal,$t,Te,Ze,Ht,Mt,Yt=k!=null&&R(k,F),sn=T!=null&&L(T,X);Yt&&mt?(qe==0?($t=me,Te=J):($t=ie,Te=I),Ze=M[k],Ht=j(Ye($t,F),Ze,w,0),Mt=j(Ye($t+Te,F),Ze,w,0),gs(hn(Ht,Mt),ut(Mt-Ht))):gs(0,w),sn&&pt?(qe==
1?($t=me,Te=J):($t=ie,Te=I),Ze=M[T],Ht=Z(Ye($t,X),Ze,x,0),Mt=Z(Ye($t+Te,X),Ze,x,0),_s(hn(Ht,Mt),ut(Mt-Ht))):_s(0,x)}else ur()}else{let k=ut(Ki-Ji),T=ut(Yi-Qi);if(C.ori==1){let X=k;k=T,T=X}mt=yt.x&&k>=
yt.dist,pt=yt.y&&T>=yt.dist;let R=yt.uni;R!=null?mt&&pt&&(mt=k>=R,pt=T>=R,!mt&&!pt&&(T>k?pt=!0:mt=!0)):yt.x&&yt.y&&(mt||pt)&&(mt=pt=!0);let L,F;mt&&(C.ori==0?(L=jo,F=Le):(L=Ho,F=ze),gs(hn(L,F),ut(F-L)),
pt||_s(0,x)),pt&&(C.ori==1?(L=jo,F=Le):(L=Ho,F=ze),_s(hn(L,F),ut(F-L)),mt||gs(0,w)),!mt&&!pt&&(gs(0,0),_s(0,0))}if(yt._x=mt,yt._y=pt,c==null){if(p){if(ua!=null){let[k,T]=ot.scales;ot.values[0]=k!=null?
wn(C.ori==0?Le:ze,k):null,ot.values[1]=T!=null?wn(C.ori==1?Le:ze,T):null}ws(Yr,o,Le,ze,te,q,$)}if(Eo){let k=p&&ot.setSeries,T=_n.prox;lo==null?Tn<=T&&bn(Hn,Bo,!0,k):Tn>T?bn(null,Bo,!0,k):Hn!=lo&&bn(Hn,
Bo,!0,k)}}Qt&&(le.idx=$,ir()),d!==!1&&ht("setCursor")}let In=null;Object.defineProperty(o,"rect",{get(){return In==null&&bs(!1),In}});function bs(c=!1){c?In=null:(In=y.getBoundingClientRect(),ht("sync\
Rect",In))}function ea(c,d,p,$,b,w,x){H._lock||Fn&&c!=null&&c.movementX==0&&c.movementY==0||(ar(c,d,p,$,b,w,x,!1,c!=null),c!=null?ro(null,!0,!0):ro(d,!0,!1))}function ar(c,d,p,$,b,w,x,k,T){if(In==null&&
bs(!1),oo(c),c!=null)p=c.clientX-In.left,$=c.clientY-In.top;else{if(p<0||$<0){Le=-10,ze=-10;return}let[R,L]=ot.scales,F=d.cursor.sync,[X,_e]=F.values,[me,ie]=F.scales,[J,I]=ot.match,qe=d.axes[0].side%
2==1,Ye=C.ori==0?te:q,$t=C.ori==1?te:q,Te=qe?w:b,Ze=qe?b:w,Ht=qe?$:p,Mt=qe?p:$;if(me!=null?p=J(R,me)?a(X,M[R],Ye,0):-10:p=Ye*(Ht/Te),ie!=null?$=I(L,ie)?a(_e,M[L],$t,0):-10:$=$t*(Mt/Ze),C.ori==1){let Yt=p;
p=$,$=Yt}}T&&(d==null||d.cursor.event.type==Yr)&&((p<=1||p>=te-1)&&(p=_o(p,te)),($<=1||$>=q-1)&&($=_o($,q))),k?(Ji=p,Qi=$,[jo,Ho]=H.move(o,p,$)):(Le=p,ze=$)}let cr={width:0,height:0,left:0,top:0};function ur(){
Qs(cr,!1)}let ta,na,oa,sa;function la(c,d,p,$,b,w,x){Fn=!0,mt=pt=yt._x=yt._y=!1,ar(c,d,p,$,b,w,x,!0,!1),c!=null&&(St(Zr,oi,ra,!1),ws(Dc,o,jo,Ho,te,q,null));let{left:k,top:T,width:R,height:L}=De;ta=k,na=
T,oa=R,sa=L}function ra(c,d,p,$,b,w,x){Fn=yt._x=yt._y=!1,ar(c,d,p,$,b,w,x,!1,!0);let{left:k,top:T,width:R,height:L}=De,F=R>0||L>0,X=ta!=k||na!=T||oa!=R||sa!=L;if(F&&X&&Qs(De),yt.setScale&&F&&X){let _e=k,
me=R,ie=T,J=L;if(C.ori==1&&(_e=T,me=L,ie=k,J=R),mt&&jn(O,wn(_e,O),wn(_e+me,O)),pt)for(let I in M){let qe=M[I];I!=O&&qe.from==null&&qe.min!=Ee&&jn(I,wn(ie+J,I),wn(ie,I))}ur()}else H.lock&&(H._lock=!H._lock,
ro(d,!0,c!=null));c!=null&&(To(Zr,oi),ws(Zr,o,Le,ze,te,q,null))}function Cd(c,d,p,$,b,w,x){if(H._lock)return;oo(c);let k=Fn;if(Fn){let T=!0,R=!0,L=10,F,X;C.ori==0?(F=mt,X=pt):(F=pt,X=mt),F&&X&&(T=Le<=
L||Le>=te-L,R=ze<=L||ze>=q-L),F&&T&&(Le=Le<jo?0:te),X&&R&&(ze=ze<Ho?0:q),ro(null,!0,!0),Fn=!1}Le=-10,ze=-10,Me.fill(null),ro(null,!0,!0),k&&(Fn=k)}function ia(c,d,p,$,b,w,x){H._lock||(oo(c),Ul(),ur(),
c!=null&&ws(jc,o,Le,ze,te,q,null))}function aa(){P.forEach(Ch),Vl(o.width,o.height,!0)}yo(Pl,Xo,aa);let Wo={};Wo.mousedown=la,Wo.mousemove=ea,Wo.mouseup=ra,Wo.dblclick=ia,Wo.setSeries=(c,d,p,$)=>{let b=ot.
match[2];p=b(o,d,p),p!=-1&&bn(p,$,!0,!1)},kt&&(St(Dc,y,la),St(Yr,y,ea),St(qc,y,c=>{oo(c),bs(!1)}),St(Fc,y,Cd),St(jc,y,ia),fi.add(o),o.syncRect=bs);let Ks=o.hooks=e.hooks||{};function ht(c,d,p){or?$s.push(
[c,d,p]):c in Ks&&Ks[c].forEach($=>{$.call(null,o,d,p)})}(e.plugins||[]).forEach(c=>{for(let d in c.hooks)Ks[d]=(Ks[d]||[]).concat(c.hooks[d])});let ca=(c,d,p)=>p,ot=st({key:null,setSeries:!1,filters:{
pub:Kc,sub:Kc},scales:[O,v[1]?v[1].scale:null],match:[Yc,Yc,ca],values:[null,null]},H.sync);ot.match.length==2&&ot.match.push(ca),H.sync=ot;let ua=ot.key,fr=Gu(ua);function ws(c,d,p,$,b,w,x){ot.filters.
pub(c,d,p,$,b,w,x)&&fr.pub(c,d,p,$,b,w,x)}fr.sub(o);function Ed(c,d,p,$,b,w,x){ot.filters.sub(c,d,p,$,b,w,x)&&Wo[c](null,d,p,$,b,w,x)}o.pub=Ed;function Ad(){fr.unsub(o),fi.delete(o),Zn.clear(),ri(Pl,Xo,
aa),f.remove(),xe?.remove(),ht("destroy")}o.destroy=Ad;function dr(){ht("init",e,t),Hi(t||e.data,!1),z[O]?sr(O,z[O]):Ul(),Ws=De.show&&(De.width>0||De.height>0),no=Qt=!0,Vl(e.width,e.height)}return v.forEach(
Fi),P.forEach(cd),n?n instanceof HTMLElement?(n.appendChild(f),dr()):n(o,dr):dr(),o}bt.assign=st;bt.fmtNum=_i;bt.rangeNum=Cl;bt.rangeLog=Nl;bt.rangeAsinh=$i;bt.orient=xo;bt.pxRatio=ve;bt.join=wp;bt.fmtDate=
wi,bt.tzDate=Ap;bt.sync=Gu;{bt.addGap=mh,bt.clipGaps=Ll;let e=bt.paths={points:Xu};e.linear=tf,e.stepped=$h,e.bars=gh,e.spline=bh}var lf=150,is=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],as=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function kn(e){let{title:t,times:n,lines:o,format:s,log:l}=e,
r=be(null),a=be(void 0),u=be(e),[f,h]=Q(null);u.current=e,Ue(()=>{let m=r.current,_=new bt({...Eh(()=>u.current,h),width:m.clientWidth,height:lf},[[]],m);a.current=_;let y=new ResizeObserver(()=>_.setSize(
{width:m.clientWidth,height:lf})),S=()=>_.redraw(!1,!0);return y.observe(m),addEventListener("theme",S),document.fonts.ready.then(S),()=>{y.disconnect(),removeEventListener("theme",S),_.destroy()}},[]),
Ue(()=>{let m=o.map(({values:_})=>l?_.map(y=>y===null?y:Math.max(y,is[0])):_);a.current?.setData([n,...m])},[n]);let g=({values:m})=>(f===null?m.findLast(_=>_!==null):m[f])??null;return i`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Xe(n[f]):dl()}</div>
		</header>
		<div class="legend">
			${o.map(m=>i`
				<span class="key ${m.colour}">${m.label} <b>${s(g(m))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${r} role="img" aria-label="${t}, over time"></div>
	</section>`}function Eh(e,t){let{lines:n,log:o,tick:s}=e(),l={stroke:()=>as("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(a,u,f)=>{let h=Math.min(is.findLastIndex(m=>m<=(u??.01)),is.length-2),g=is.find((m,_)=>_>h&&m>=(f??1))??f;return[is[Math.max(h,0)],g]}}:{
range:(a,u,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...l,size:26,space:70,grid:{show:!1},values:(a,u,f,h,g)=>u.map(m=>g>=86400||Ss(m)==="00:00"?Va(m):Ss(m))},{...l,size:60,space:28,grid:{stroke:()=>as(
"line"),width:1},values:(a,u)=>u.map(f=>f===null?"":s(f)),...o&&{splits:(a,u,f,h)=>is.filter(g=>g>=f&&g<=h),filter:(a,u)=>u}}],series:[{},...n.map(a=>({width:1.5,stroke:()=>as(a.colour),dash:a.dashed?
[4,4]:void 0,fill:a.filled?()=>`${as(a.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>as(a.colour),filter:Ah}}))],hooks:{setCursor:[a=>t(a.cursor.idx??null)],draw:[a=>Nh(a,e().marks)]}}}function Ah(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function Nh(e,t){let{ctx:n,bbox:o}=e,s=bt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=as("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let l=-1/0;for(let{at:r,kind:a}of t){let u=Math.min(Math.round(e.valToPos(r,"x",
!0)),o.left+o.width);if(!(u>=o.left))continue;n.beginPath(),n.moveTo(u,o.top),n.lineTo(u,o.top+o.height),n.stroke();let f=Math.max(u,o.left+14*s);f-l>40*s&&n.fillText(a,l=f,o.top)}n.restore()}var rf=[["hour","Hour"],["day","Day"],["week","Week"]];function Rn(e){return rf.some(([t])=>t===e.range)?e.range:"hour"}function Ln({range:e}){return i`<${zn} label="Time range" options=${rf} param="range" value=${e} />`}
function cs(e,t){return G(pe("history",{range:e,...t}),e==="hour"?He*2:nt)}function jl(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var Oh=30;function Ti(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-Oh),0)}function Pi({from:e,step:t},n){let o=an()-(e+(n.length-1)*t),s=n.length-+(o<
30),l=Ti(n,s),r=u=>(u??[]).slice(l,s),a=u=>r(u.map((f,h)=>f===null?f:f*60/(h===u.length-1?Math.min(o,t):t)));return{times:r(n).map((u,f)=>e+(l+f)*t),cut:r,perMinute:a}}function af(e){let{times:t,cut:n,
perMinute:o}=Pi(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function us({history:e,backlog:t=!0}){let{data:n}=e,o=Ct(()=>n&&af(n),[n]);if(!n||!o)return i`<div class="plots absent"><${re} of=${e} /></div>`;if(!n.tracked)return i`<${V}>
			<${se} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:gt,tick:Cn},l=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],r=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return i`<div class="plots">
		<${kn} key=${l.length} ...${s} title="Jobs a minute" lines=${l} />
		${t&&i`<${kn} ...${s} title="Backlog" lines=${r} />`}
	</div>`}function fs({history:{data:e}}){let t=Ct(()=>e&&af(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:Pe,tick:Pe,log:!0},o=(s,l)=>[{label:"p95",colour:"faint",values:l},
{label:"p50",colour:"accent",values:s}];return i`<div class="plots">
		<${kn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${kn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Ci=["concurrency","rate","group_concurrency","group_rate"],cf=e=>e.endsWith("rate");function uf(e,t){let n=e[t];return n?typeof n=="string"?n:`${D(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function ff({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Ci.filter(a=>t[a]||n[a]);if(s.length===0&&!o)return null;let l=s.map(a=>[Es(a),i`<div class="limit">
		<b>${uf(t,a)}</b>
		${t[a]!==n[a]&&i`<span class="muted">in place of ${uf(n,a)}</span>`}
		${e.waits_for===a&&i`<${Qe} tone="accent">Reached<//>`}
	</div>`]);return i`<${V} title="Limits" aside="for the whole cluster">
		<${fn} rows=${l} />
		${o&&i`<footer>
			<span>The override ends <${Ke} at=${o} /></span>
			<${_t} verb="End override" act=${async()=>(await Re("DELETE",he("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function df({queue:{queue:e,limits:t,configured_limits:n}}){let o=async l=>{let r=Ci.filter(u=>l[u]!=="").map(u=>[u,cf(u)?l[u].replace(/^0$/,""):Number(l[u])]),a=Number(l.for);return await Re("\
POST",he("queues",e,"limits"),{for:a,...Object.fromEntries(r)}),`The limits of ${e} are changed for ${xt(a)}.`},s=Ci.map(l=>i`<${Ko} label=${Es(l)}>
		<input name=${l} autocomplete="off" placeholder=${n[l]||"no limit"}
			...${cf(l)?{}:{type:"number",min:0}}
			defaultValue=${t[l]===n[l]?"":String(t[l]||0)} />
	<//>`);return i`<${Ns} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Os} />
	<//>`}function mf({queue:e}){return i`<${Ns} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await Re("POST",he("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${xt(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Os} />
	<//>`}function pf({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&i`<span class="muted">resumes <${Ke} at=${o} /></span>`}function Hl({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function hf({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=Vn(
e),s=G(pe("queues",{match:e.match,order:n,limit:at,offset:o||""}),je),l=G("history/queues?range=hour",nt),{data:r}=s,a=[["load","Fullest"],["name","A to Z"]],u=e.match?i`<${se} title="No queue has such a name">Try a shorter part of it.<//>`:
i`<${Ei} />`;return i`<${ae} title="Queues">
			<${qt} label="Find a queue" value=${e.match} />
			<${zn} label="Order" param="order" value=${n} options=${a} />
		<//>
		<${V}>
			${!r&&i`<${re} of=${s} />`}
			${r?.total===0&&u}
			${!!r?.total&&i`
				<${Ai} queues=${r.queues} unserved=${t.unserved} hour=${l.data} />
				<${Un} from=${o} total=${r.total} />
			`}
		<//>`}function Ei(){return i`<${se} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, and push a job with <code>pogo_queue_push()</code>.
	<//>`}function Il({queue:e,unserved:t}){if(e.paused)return i`<${Qe} tone="warn">Paused<//>`;if(t.includes(e.queue))return i`<${Qe} tone="bad">No worker<//>`;if(e.held_until)return i`<${Qe} tone="warn">Held<//>`;
let n=e.waits_for;return n&&i`<span class="badge accent" title="Its jobs wait for ${Gn(n)}">
		${_l(n)}
	</span>`}var $f=e=>e.paused||!!e.held_until;function Ai({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(u=>[u.queue,u])),l=(u,f,h)=>({title:u,style:`number w6 ${h}`,cell:g=>i`<${An} n=${Hl(
g)[f]} href=${E("jobs",{queue:g.queue,state:f})}
			label="${u.toLowerCase()} in ${g.queue}" tone=${f==="failed"?"bad":void 0} />`}),r=u=>{let f=s.get(u.queue);return f&&n?.seconds?gt(f.done*60/n.seconds):Ce},a=[{title:"Queue",cell:u=>i`<div class="with-badge">
				<a class="row" href=${E("queue",{name:u.queue})}>${u.queue}</a>
				<${Il} queue=${u} unserved=${t} />
			</div>`},l("Ready","ready",""),!o&&l("Delayed","delayed","medium"),!o&&l("Running","reserved","medium"),l("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:u=>u.waiting_since?
Wt(u.waiting_since):i`<span class="faint">${Ce}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:r},!o&&{title:"Run p95",style:"number w7 large",cell:u=>Pe(s.get(u.queue)?.run_p95??null)},
!o&&tt()&&{title:"Actions",style:"buttons w7 medium",cell:u=>i`<${Ts} kind="queues" name=${u.queue} paused=${$f(u)} style="small" />`}];return i`<${Ge} label="Queues" columns=${a} rows=${e}
		id=${u=>u.queue} />`}function gf({params:e,overview:t}){let{name:n=""}=e,o=G(he("queues",n),je),s=Rn(e),l=cs(s,{queue:n}),r=Jn({queue:n}),{data:a}=o,u=a&&i`
		<${Il} queue=${a} unserved=${t.unserved} /><${pf} queue=${a} />
	`,f=i`<${ae} title=${n} above=${["Queues",E("queues")]} badge=${u}>
		${a&&i`
			<${Ts} kind="queues" name=${n} paused=${$f(a)} />
			${t.limits&&i`<${mf} queue=${n} /><${df} queue=${a} />`}
			<${Ln} range=${s} />
		`}
	<//>`;if(!a)return i`${f}<${re} of=${o} />`;let h=m=>({value:D(Hl(a)[m]),href:E("jobs",{queue:n,state:m})}),g=a.waits_for?/pause|hold/.test(a.waits_for)?"a resume":"a limit":"a process";return i`${f}
		<div class="figures">
			<${$e} label="Ready" ...${h("ready")} note="wait for ${g}" />
			<${$e} label="Oldest wait" value=${a.waiting_since?Wt(a.waiting_since):Ce}
				note="of those" />
			<${$e} label="Delayed" ...${h("delayed")} note="are not due yet" />
			<${$e} label="Running" ...${h("reserved")} note="now" />
			<${$e} label="Failed" ...${h("failed")} note="wait for you"
				tone=${a.failed?"bad":void 0} />
			<${$e} label="Completed" ...${h("completed")} note="are kept" />
		</div>
		<div class="restraints"><${ff} queue=${a} /><${Nc} queue=${a} /></div>
		<${us} history=${l} />
		<${fs} history=${l} />
		<${Qn} polled=${r} filter=${{queue:n}} />`}var Bl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function _f(e,t){let n=pe("jobs",e),[o,s]=Q(Bl(n)),l=be(o),r=be(new AbortController),a=h=>s(l.current=h);async function u(h,g){
r.current.abort();let{signal:m}=r.current=new AbortController;for(let _=h;_.searching;){try{let y=Math.min(g-_.jobs.length,4*at),S=await Wn(pe("jobs",{...e,limit:y,cursor:_.cursor??""}),m),N=new Set(_.
jobs.map(v=>v.id)),A=[..._.jobs,...S.jobs.filter(v=>!N.has(v.id))];_={of:n,jobs:A,scanned:_.scanned+S.scanned,total:S.total,cursor:S.next_cursor,requests:_.requests+1,searching:S.next_cursor!==null&&A.
length<g}}catch(y){_={...l.current,searching:!1,problem:it(y)}}if(m.aborted)return;a(_)}}Ue(()=>{a(Bl(n));let h=Or(async(g,m)=>{let{jobs:_,requests:y,searching:S,cursor:N,problem:A}=l.current,v=y<=1&&
!S&&(N===null||_.length>=at||!!A),P=Math.max(_.length,Ms().rows??0,at);(m||v&&!Uo(t.current))&&await u(Bl(n),P)},je*1.5);return()=>{h(),r.current.abort()}},[n]);let f=o.of===n?o:Bl(n);return Rr(f.searching&&
f.requests===0),{...f,more(){a({...f,searching:!0,problem:void 0}),ml({rows:f.jobs.length+at}),u(l.current,f.jobs.length+at)},stop(){r.current.abort(),a({...l.current,searching:!1})}}}var Rh={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function bf({params:e,overview:t}){let{queue:n,state:o,reason:s,group:l}=e,r=Object.
keys(e).filter(P=>P!=="queue"&&P!=="state"),{data:a}=G(n?he("queues",n):"",je),u=n?a?.queue===n&&Hl(a):t.jobs,f=o==="failed"&&!s&&Gr(e),h=Gr(e)?{...e,state:""}:{queue:n,reason:s},g=Jn(f||s?h:void 0),m=be(
null),_=_f(e,m),y=cn(g.data?.reasons.find(({key:P})=>P===s)?.label??""),S=vl(e,y).filter(({key:P})=>P!=="state"),N=n&&a&&i`<${Il} queue=${a} unserved=${t.unserved} />`,A=r.length===0&&u,v=_.jobs.some(
P=>P.waits_for==="group_hold");return i`<${ae} title="Jobs" above=${n&&[n,E("queue",{name:n})]} badge=${N}>
			${n&&l&&t.limits&&i`<${Qr} queue=${n} group=${l} held=${v} />`}
			<${Ec} filter=${e} reason=${y} />
		<//>
		<${Lh} queue=${n} />
		<${Mc} filter=${e} reloadedAt=${t.reloaded_at} />
		${S.length>0&&i`<div class="chips">
			${S.map(({key:P,label:M,value:U})=>i`<a class="chip" href=${we({[P]:""})} title=${U}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${M}</span>
				<bdi>${U}</bdi>
				<${Dt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${we({state:"",reason:""})} aria-current=${!o}>
				All <span>${A&&D(Object.values(A).reduce((P,M)=>P+M))}</span>
			</a>
			${Object.entries(En).map(([P,M])=>i`
				<a aria-current=${P===o} href=${we({state:P,reason:P==="failed"?s:""})}>
					${M} <span>${A&&D(A[P])}</span>
				</a>
			`)}
		</nav>
		${f&&(g.data?.reasons.length??0)>1&&i`
			<${Qn} polled=${g} filter=${e} most=${4} />
		`}
		<div ref=${m}><${qh} results=${_} state=${o} narrowed=${r.length>0} /></div>`}function Lh({queue:e=""}){let[t,n]=Q(e),[o,s]=Q(!1);Lt(()=>n(e),[e]);let l=G(o?pe("queues",{match:t.trim(),order:"load",
limit:20}):"",nt);function r(a){a.preventDefault();let{field:u,words:f}=a.target;Vo(we({queue:t.trim(),...f.value.trim()&&{[u.value]:f.value.trim()}})),f.value=""}return i`<form class="search" role="search" onSubmit=${r}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(Rh).map(([a,u])=>i`<option value=${a}>${u}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${a=>n(a.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${l.data?.queues.map(a=>i`<option value=${a.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var Dh=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function qh({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:l,scanned:r,total:a,requests:u,problem:f}=e,h=[{title:"Job",cell:_=>i`<${Fh} job=${_} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:_=>i`<a class="quiet" href=${we({queue:_.queue})}>${_.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:_=>Qo(_)?`${_.attempts}/${Qo(_)}`:_.attempts},{title:Dh.get(t)??"When",style:"number w7 muted",cell:_=>i`<${Ke} at=${_.ended_at??_.reserved_at??
_.due_at??_.pushed_at} />`},tt()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:_=>i`<${wl} job=${_} inRow />`}],g=u>0&&l!==null,m=n?`${Y(o.length,"job")} found in ${D(r)} of ${D(Math.
max(a,r))}`:`${D(o.length)} of ${D(a)}`;return i`<${V}>
		${f&&(it(f).status===404?i`<${se} title="No queue has this name">
				Look in <a href=${we({queue:""})}>all queues</a>, or see <a href=${E("queues")}>their names</a>.
			<//>`:i`<${fe} tone="bad">${ye(f.message)}<//>`)}
		${n&&g&&i`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${m}</span>
			<progress aria-label="Searched" value=${Math.min(r/(a||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&i`
			<${Ge} label="Jobs" columns=${h} rows=${o} id=${_=>_.id} />
			<footer>
				<span>${g?m:Y(o.length,"job")}</span>
				${g&&i`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${u===0&&!f&&i`<div class="loading"></div>`}
		${o.length===0&&l===null&&i`<${Hh} state=${t} narrowed=${n} />`}
	<//>`}function Fh({job:e,withState:t}){let n=Ct(()=>fc(e.payload),[e.payload]),o=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${Gn(e.waits_for)}`;return i`<div class="with-badge">
			<a class="row" href=${Et(e)}>${e.name?i`<${un} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&i`<${bl} job=${e} />`}
			${e.original_id!==e.id&&i`<${Qe}>Retried<//>`}
		</div>
		${n&&i`<p class="arguments">${n}</p>`}
		${(e.group||o)&&i`<p class="grouped muted">
			${e.group&&i`<a class="tag" href=${we({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${o}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&i`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${cn(e.reason)}</p>
		`}`}var jh=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs that were pushed with a delay, or wait for their next attempt, show her\
e."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function Hh({state:e,narrowed:t}){if(t)return i`<${se} title="No job matches">
			${e?i`Remove a filter, or <a href=${we({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=jh.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return i`<${se} title=${n}>${o}<//>`}function yf({params:{prefix:e,from:t},overview:n}){return n.locks?i`<${ae} title="Locks"><${qt} label="Name begins with" param="prefix" value=${e} /><//>
		<${Ih} />
		<${Bh} prefix=${e} from=${t} />`:i`<${ae} title="Locks" />
			<${V}>
				<${se} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${E("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var wf=.9;function Ih(){let{data:e}=G("kv",je);if(!e)return i`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:l}=e,r=Object.entries({locks:t,values:n}).map(
([u,f])=>({name:u,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${rn(f.bytes)} of ${rn(o.bytes)}`})),a=`of at most ${Cn(o.keys)}`;return i`${r.map(({name:u,share:f})=>f>=wf&&i`<${fe} tone="warn">
			<b>The space for ${u} is ${ks(f)} full.</b> Nothing is evicted: what does not fit is refused.
		<//>`)}
		<div class="figures">
			<${$e} label="Locks held" value=${D(t.keys)} note=${a} />
			<${$e} label="Waiters" value=${D(s)} note="on this node" />
			<${$e} label="Locks taken" value=${D(l.acquired)}
				note="so far; ${Cn(l.forced)} freed by force" />
			<${$e} label="Values" value=${D(n.keys)} note=${a} />
			${r.map(({name:u,share:f,note:h})=>i`<${$e} label="Used by ${u}" value=${ks(f)}
				note=${h} tone=${f>=wf?"warn":void 0} />`)}
		</div>`}function Bh({prefix:e,from:t}){let n=G(pe("locks",{prefix:e,cursor:t,limit:at}),je),o=Jo();if(!n.data)return i`<${V}><${re} of=${n} /><//>`;let{locks:s,cursor:l,now:r}=n.data,a=[{title:"Lock",
style:"lock",cell:({name:u})=>i`<${Vh} name=${u} />`},{title:"Holder",style:"holder",cell:({origin:u,node:f,owner:h})=>i`<${Uh} origin=${u} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(f)}</bdi> as <bdi>${h}</bdi></p>`},Ni("Held for","w7",({since:u})=>i`
			<time datetime=${u} title="Since ${Xe(ke(u))}">${Wt(u)}</time>
		`),Ni("Expires","w9",u=>i`<${Gh} lock=${u} at=${r} />`),Ni("Fence","w8 muted",({fence:u})=>i`<span title="Fencing number ${u}">${u}</span>`),tt()&&{title:"Actions",style:"buttons w6",cell:u=>i`<${Jh} lock=${u} />`}];
return i`<div class="locks"><${V}>
		${s.length===0?i`<${Wh} prefix=${e} paged=${!!(t||l)} />`:i`<${Ge} label="Locks" columns=${a} rows=${s}
				id=${u=>u.name} />`}
		${(t||l)&&i`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&i`<a class="button" href=${we({from:""})}>First</a>`}
				${l&&i`<a class="button" href=${we({from:l})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Ni(e,t,n){return{title:e,style:`number ${t}`,cell:o=>i`<p class="repeated">${e}</p>${n(o)}`}}function Wh({prefix:e,paged:t}){return t?i`<${se} title="No lock on this page">Those that were here have ended.<//>`:
e?i`<${se} title="No lock has a name that begins so">
			Capitals count, and Laravel's names begin with the prefix of its cache.
			See <a href=${we({prefix:""})}>all locks</a>.
		<//>`:i`<${se} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var zh=[["laravel_unique_job:","Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function Vh({name:e}){let[t,n]=zh.find(([s])=>e.includes(
s))??[];if(!t)return i`<bdi>${Wl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return i`<bdi><span class="muted">${Wl(o)}</span>${Wl(e.slice(o.length))}</bdi>
		<a class="tag" href=${we({prefix:o,from:""})}>${n}</a>`}function Wl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>i`${t}<wbr />`)}function Uh({origin:e}){if(!e)return i`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?Et(e):t==="schedule"&&E("schedule",{name:n}),l=i`<${un} name=${n||o} />`;return i`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?i`<a href=${s}>${l}</a>`:l}
	</div>`}function Gh({lock:{expires_in:e,tied:t},at:n}){let o=ke(n)+(e??0),s=o-an()<1?"now":`in ${xt(o-an())}`;return i`${e===null?"never":i`<span title=${Xe(o)}>${s}</span>`}
		${t&&i`<p class="muted">ends with attempt</p>`}`}function Jh({lock:{name:e,owner:t,fence:n}}){let o=async()=>{let l=await Re("POST","locks/force-release",{name:e,fence:n});return l.ok?{text:"Release\
d the lock."}:l.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},s=i`<b><bdi>${Wl(e)}</bdi></b> is held by <bdi>${t}</bdi>, who is neither stopped nor
		told. Another can take the lock at once, so the work that it guards may run twice at the same time.`;return i`<${_t} verb="Release" of=${e} style="small" act=${o} ask=${["Release this lock?",s]} />`}var Qh=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],vf=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},xf=e=>G(pe("history/names",{range:e}),He*2),kf=(e,t)=>t?gt(e.done*60/t):
Ce,Sf=({done:e,failed:t})=>t?`${gt(Math.round(t*1e3/(e+t))/10)}%`:Ce;function Mf({params:e,overview:t}){let n=Rn(e),o=xf(n),s=Qh.find(_=>_===e.order)??"done",l=Vn(e),{rows:r=[],other:a=null,seconds:u=0}=o.
data??{},f=r.filter(_=>Go(_.name||_.queue,e.match)).sort((_,y)=>(y[s]??-1)-(_[s]??-1));a&&!e.match&&f.push(a);let h=(_,y,S)=>({title:_,order:y,style:`number w7 ${S}`,cell:N=>Pe(N[y])}),g=[{title:"Name",
cell:_=>_===a?i`<span class="muted">All others</span>`:i`<a class="row"
						href=${E("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?i`<${un} name=${_.name} />`:i`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:_=>D(_.done)},{title:"A minute",style:"number w6 large",cell:_=>kf(_,u)},{title:"Failed",order:"failed",style:"number w6",cell:_=>_===a?D(_.
failed):i`<${An} n=${_.failed} tone="bad" label="failed"
					href=${E("jobs",{state:"failed",...vf(_)})} />`},{title:"Share",style:"number w5 large muted",cell:Sf},h("Wait p50","wait_p50","large"),h("Wait p95","wait_p95","medium"),h("Run p50","run_p50","me\
dium"),h("Run p95","run_p95","small")],m=e.match?"No job has had such a name":`No jobs in the last ${n}`;return i`<${ae} title="Names">
			<${qt} label="Find a name" value=${e.match} />
			<${Ln} range=${n} />
		<//>
		${!t.names&&i`<${fe} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${V}>
			${!o.data&&i`<${re} of=${o} />`}
			${o.data&&f.length===0&&i`<${se} title=${m}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&i`
				<${Ge} label="Names" columns=${g} order=${s} rows=${f.slice(l,l+at)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${Un} from=${l} total=${f.length} />
			`}
		<//>`}function Tf({params:e}){let{name:t="",queue:n=""}=e,o=vf(e),s=Rn(e),l=cs(s,o),r=Jn(o),{data:a}=xf(s),u=a?.rows.find(h=>h.name===t&&(t||h.queue===n)),f=["Names",E("names",{range:e.range})];return i`<${ae} title=${t||
`Unnamed in ${n}`} above=${f}>
			<a class="button" href=${E("jobs",o)}>Show its jobs</a>
			<${Ln} range=${s} />
		<//>
		<div class="figures">
			<${$e} label="Done" value=${u?D(u.done):Ce}
				note="${u&&a?kf(u,a.seconds):0} a minute"
				href=${E("jobs",{state:"completed",...o})} />
			<${$e} label="Failed" value=${u?D(u.failed):Ce}
				note=${u?.failed?`${Sf(u)} of those that ended`:`in the last ${s}`}
				tone=${u?.failed?"bad":void 0} href=${E("jobs",{state:"failed",...o})} />
			<${$e} label="Wait p50" value=${Pe(u?.wait_p50??null)} note="half start sooner" />
			<${$e} label="Wait p95" value=${Pe(u?.wait_p95??null)} note="1 in 20 waits longer" />
			<${$e} label="Run p50" value=${Pe(u?.run_p50??null)} note="half are quicker" />
			<${$e} label="Run p95" value=${Pe(u?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${us} history=${l} backlog=${!1} />
		<${fs} history=${l} />
		<${Qn} polled=${r} filter=${o} />`}var Kh=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],Yh=["failed","requests","p50","p95"],Pf=5;function Cf({params:e}){let{since:t="1h",route:n=""}=e,o=G(pe("pages",{since:t,
route:n}),["reload","1h"].includes(t)?je:nt),{data:s}=o,l=n?["Pages",E("pages",{since:e.since})]:void 0,r=i`<${ae} title=${n||"Pages"} above=${l}>
		${!n&&i`<${qt} label="Find a route" value=${e.match} />`}
		<${zn} label="Time range" options=${Kh} param="since" value=${t} />
	<//>`;return s?i`${r}
		${s.missing.map(({node:a,reason:u})=>i`<${fe} tone="warn">
			<b>The pages of node ${a} are missing.</b> ${ye(u)}
		<//>`)}
		<${Rf} sums=${s.total} label="Requests" note="since ${Xe(ke(s.since))}" />
		<${Zh} pages=${s} params=${e} />
		${s.errors.length>0&&i`<${Xh} errors=${s.errors.filter(a=>Nf(a,e))} />`}
		<${t$} range=${e$(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&i`<${n$} nodes=${s.nodes} />`}`:i`${r}<${re} of=${o} />`}function Ef({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${Y(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return i`<${Rf} sums=${e} label="Pages" note=${t} href=${E("pages")} />`}function*Af({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:l}){let r=E("pages",{since:"reload"}),a=`in the last ${e/60} minutes`;if(o>0){let u=o<n?D(o):"All";yield{tone:n>=t/20?"bad":"warn",href:r,text:`${D(n)} o\
f ${Y(t,"page")} failed ${a}.`,advice:`${u} of them since the last reload${l?`, most often ${Oi(l)}`:""}.`}}else if(s>0){let u=`${Y(s,"page has","pages have")} failed since the last reload.`;yield{tone:"\
calm",href:r,text:u,advice:`None has ${a}.`}}else if(n>0){let u=`${Y(n,"page")} failed ${a}.`;yield{tone:"calm",href:E("pages"),text:u,advice:"None has since the last reload."}}}var Oi=({method:e,route:t})=>`${e}\
 ${t}`,Nf=(e,t)=>Go(Oi(e),t.match),Of=({failed:e,requests:t})=>e?ks(e/t):Ce;function Rf({sums:e,label:t,note:n,href:o}){return i`<div class="figures four">
		<${$e} label=${t} value=${D(e.requests)} note=${n} href=${o} />
		<${$e} label="Failed pages" value=${D(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${Of(e)} of them`:"no 5xx"} href=${o} />
		<${$e} label="Page time p50" value=${Pe(e.p50)} note="half are quicker" href=${o} />
		<${$e} label="Page time p95" value=${Pe(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var Lf=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>D(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?i`<b class="bad">${D(e)}</b>`:i`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:Of},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>Pe(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>Pe(e.p95)}];function Df({
route:e}){return i`<a class="row route" href=${we({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function Zh({pages:{routes:e,other:t},params:n}){let o=Yh.find(a=>a===n.order)??"failed",s=Vn(n),l=e.filter(a=>Nf(a,n)).sort((a,u)=>(u[o]??-1)-(a[o]??-1));t&&!n.match&&l.push({...t,method:"",route:"",
guessed:!1});let r=[{title:"Route",cell:a=>a.route?i`<${Df} route=${a} />`:i`<span class="muted">All others</span>`},...Lf];return i`<${V}>
		${l.length===0&&i`<${se} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${l.length>0&&i`
			<${Ge} label="Routes" columns=${r} order=${o} rows=${l.slice(s,s+at)}
				id=${a=>`${a.guessed} ${Oi(a)}`} />
			<${Un} from=${s} total=${l.length} />
		`}
		${l.some(a=>a.guessed)&&i`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function Xh({errors:e}){let[t,n]=Q(!1),o=be(null),s=be(e);if(Uo(o.current)||(s.current=e),e.length===0)return null;let l=e.length>Pf&&i`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${D(e.length)}`}
	</button>`;return i`<${V} title="Latest errors" aside=${l}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,Pf)).map(r=>i`<li>
				<div>
					<${Qe} tone="bad">${r.status}${r.status<500&&", cut off"}<//>
					<${Df} route=${r} />
					<span class="muted"><${Ke} at=${r.at} /> on <bdi>${r.node}</bdi></span>
				</div>
				<p class=${r.message?"":"muted"}>${r.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function e$(e){let t=(an()-ke(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function t$({range:e,route:t}){let n=G(pe("history/pages",{range:e,route:t}),e==="hour"?He*2:nt),{data:o}=n,s=Ct(
()=>o&&Pi(o,o.requests),[o]);if(!o||!s)return i`<div class="plots absent"><${re} of=${n} /></div>`;let l={times:s.times,marks:o.marks},r=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),
filled:!0},{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],a=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return i`<div class="plots">
		<${kn} ...${l} title="Pages a minute" lines=${r} format=${gt} tick=${Cn} />
		<${kn} ...${l} title="Page time" lines=${a} format=${Pe} tick=${Pe} log />
	</div>`}function n$({nodes:e}){let t=[{title:"Node",cell:n=>i`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>i`<${Ke} at=${n.since} />`},...Lf.map(n=>({...n,order:void 0}))];
return i`<${V} title="By node">
		<${Ge} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var o$=4;function Ff({overview:e}){let t=G("doctor",nt),n=G("notices",nt),[o,s]=Q(!1),l=l$(e,n.data?.open??[],t.data?.findings??[]),r=l.filter(({tone:y})=>y!=="calm"),a=Math.min(Math.max(r.length,2),o$),
u=r[0]?.tone??"good",f=r.length?`${Y(r.length,"thing needs","things need")} attention`:"All is well",h=Y(e.nodes.total,"node"),g=Y(e.queues.total,"queue"),m=Y(e.processes.total,"worker process","worke\
r processes"),_=(o?l:l.slice(0,a)).map(({tone:y,text:S,advice:N,href:A})=>i`<li class=${y}>
		<p>${A?i`<a href=${A}>${S}</a>`:i`<b>${S}</b>`} <span class="muted">${N}</span></p>
	</li>`);return i`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${u}><${Dt} name=${u} />${f}</h2>
			<div class="aside">${h} · ${g} · ${m}</div>
		</header>
		${l.length>0&&i`<ul>${_}</ul>`}
		${l.length>a&&i`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":s$(r.length-a,l.length-Math.max(r.length,a))}
			</button>
		</footer>`}
	</section>`}function s$(e,t){return`Show ${[e>0&&`${e} more`,t>0&&Y(t,"hint")].filter(Boolean).join(", and ")}`}function l$(e,t,n){let o=[...r$(e),...i$(e,t),...a$(e.notes,n)],s=["bad","warn","calm"];
return[...Af(e.pages),...o].sort((l,r)=>s.indexOf(l.tone)-s.indexOf(r.tone))}function*r$({nodes:e,ready:t,reason:n,names:o}){let s=E("cluster");e.leader?t||(yield{tone:"bad",href:s,text:"This node is \
not ready.",advice:ye(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voters are up."};let l=e.leader?"The others go on without it. Start it\
 again, or replace it.":"Start it again.";for(let r of e.down)yield{tone:"bad",href:s,text:`Node ${r} is down.`,advice:l};for(let r of o?e.silent:[])yield{tone:"warn",href:s,text:`Node ${r} does not a\
nswer.`,advice:"It may hang, or be overloaded."}}function*i$({unserved:e,schedules:t,queues:n,jobs:o},s){for(let l of e)yield{tone:"warn",href:E("queue",{name:l}),text:`No worker takes the jobs of ${l}\
.`,advice:"Add the queue to a [[worker]], and reload the configuration."};for(let l of t.failing)yield{tone:"warn",href:E("schedule",{name:l}),text:`The schedule ${l} is failing.`,advice:"Its runs sho\
w why."};for(let l of t.paused_names)yield{tone:"warn",href:E("schedule",{name:l}),text:`The schedule ${l} is paused.`,advice:"Its slots get no job until you resume it."};for(let{kind:l,subject:r,text:a}of s){
let u={tone:"warn",text:ye(a)};if(l==="wait"&&!e.includes(r)){let f=n.limited.find(({queue:h})=>h===r);yield{...u,href:E(r?"queue":"queues",{name:r}),advice:f?`Its jobs wait for ${Gn(f.waits_for)}, so\
 more processes would not help.`:"Give its worker more processes, or look for slow jobs."}}else if(l==="failures")yield{...u,href:E("jobs",{state:"failed",queue:r}),advice:o.failed?"Mend the cause, th\
en retry them.":"None of them is left."};else if(l==="schedule_missed"){let f=E(r?"schedule":"schedules",{name:r});yield{...u,href:f,advice:"Back-fill it, if that work is still needed."}}}if(o.failed>
0){let l=`${Y(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:E("jobs",{state:"failed"}),text:l,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[l]=n.paused;
yield{tone:"calm",href:E("queue",{name:l}),text:`The queue ${l} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.paused_total>1){let l=n.paused.join(", ")+(n.paused_total>n.paused.length?
", \u2026":".");yield{tone:"calm",href:E("queues"),text:`${Y(n.paused_total,"queue")} are paused:`,advice:l}}}var qf=/^(?:member .* cannot be reached|process \d+ is not ready|no worker )/;function*a$(e,t){
for(let{check:n,level:o,text:s,advice:l}of t)if(!(o==="ok"||/^queues?\b/.test(n)||n==="failed pages")&&!(qf.test(s)||l==="do what the line says"))if(n==="node")yield{tone:o==="problem"?"bad":"warn",text:ye(
s),advice:ye(l)};else{let r=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:r,advice:`${s}. ${ye(l)}`}}for(let n of e.filter(o=>!qf.test(o))){let[,o=n,s=""]=/^(.{12,}?)[:.] (.*)$/s.
exec(n)??[];t.some(l=>l.text.startsWith(o)&&l.text!==n)||(yield{tone:"warn",text:ye(o),advice:ye(s)})}}function jf({params:e,overview:t}){let n=Rn(e),o=cs(n),s=G(n==="hour"?"":"history?range=hour",je*5),l=o.data?.step===10?o.data:s.data,r=G("queues?order=load&limit=6",je*2),a=Jn({}),{jobs:u,oldest:f,processes:h}=t;
return i`<${ae} title="Overview"><${Ln} range=${n} /><//>
		<${Ff} overview=${t} />
		<div class="figures">
			<${$e} label="In" value=${gt(jl(l,"pushed"))}
				note="jobs a minute" href=${E("names")} />
			<${$e} label="Done" value=${gt(jl(l,"done"))}
				note="jobs a minute" href=${E("jobs",{state:"completed"})} />
			<${$e} label="Ready" value=${D(u.ready)}
				note="and ${D(u.delayed)} delayed" href=${E("jobs",{state:"ready"})} />
			<${$e} label="Oldest wait" value=${f?Wt(f.since):Ce}
				note=${f?`in ${f.queue}`:u.ready?"all are paused or parked":"no job waits"}
				href=${f?E("queue",{name:f.queue}):E("queues")} />
			<${$e} label="Running" value=${D(u.reserved)}
				note="on ${Y(h.total,"process","processes")}" href=${E("workers")} />
			<${$e} label="Failed" value=${D(u.failed)} tone=${u.failed?"bad":void 0}
				note="${gt(jl(l,"failed"))} more a minute" href=${E("jobs",{state:"failed"})} />
		</div>
		<${Ef} pages=${t.pages} />
		<${us} history=${o} />
		<div class="halves">
			<${Qn} polled=${a} />
			<${V} title="Fullest queues" aside=${i`<a href=${E("queues")}>All queues</a>`}>
				${!r.data&&i`<${re} of=${r} />`}
				${r.data?.total===0&&i`<${Ei} />`}
				${!!r.data?.total&&i`
					<${Ai} queues=${r.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${fs} history=${o} />`}function Hf({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=G(t?he("schedules",e,"missed"):"",He),[s,l]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!l)return null;let r=Y(o.slots.length,
"slot"),a=s===l?`of ${Xe(ke(s))}`:`from ${Xe(ke(s))} to ${Xe(ke(l))}`,u=async()=>{let{ids:g}=await Re("POST",pe(he("schedules",e,"backfill-missed"),{from:s,to:l}));return{text:`Pushed ${Y(g.length,"jo\
b")} of ${e}.`}},f=[`Back-fill ${r} of ${e}?`,`Each slot ${a} gets a job, the oldest first.`,"Cancel"],h=i`<${_t} verb="Back-fill ${r}" act=${u} ask=${f} style="primary" />`;return i`<${V} title="Missed slots" aside=${tt()&&
h}>
		<p class="inside">
			${o.more?"The first ":""}${r} ${a} got no job: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var If=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Bf({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Ri=e=>!!(e.failing_since||e.refused||e.uncomputable);function Wf({
schedule:e}){return e.paused?i`<${Qe} tone="warn">Paused<//>`:Ri(e)&&i`<${Qe} tone="bad">Failing<//>`}function zf({schedule:{name:e,queue:t,paused:n},style:o}){return i`<${_t} verb="Run now" of=${e} act=${async()=>{
let{id:l}=await Re("POST",he("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:Et({queue:t,id:l})}}} style=${o??"primary"} />
		<${Ts} kind="schedules" name=${e} paused=${n} style=${o} />`}function Vf({upcoming:e,name:t}){let n=e?.schedules.find(l=>l.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${Y(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((l,r)=>l==="1"?`M${r} 0h1v1h-1z`:"").join("");return i`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Uf({upcoming:e}){let t=e?[32,64].map(n=>`${Ss(e.from+n*e.step)} ${dl()}`):[];return i`<span class="hours">${["Now",...t,"+24 h"].map(n=>i`<span>${n}</span>`)}</span>`}function Gf({params:e}){
let t=G("schedules",He),n=G("schedules/upcoming",nt*4),o=Vn(e),s=(t.data?.schedules??[]).filter(u=>Go(u.name,e.match)).sort((u,f)=>Number(Ri(f)||f.paused)-Number(Ri(u)||u.paused)),r=[{title:"Schedule",
cell:u=>i`<div class="with-badge">
					<a class="row" href=${E("schedule",{name:u.name})}>${u.name}</a>
					<${Wf} schedule=${u} />
				</div>
				<p class="arguments">${Bf(u)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:u})=>{let[f,h]=If.get(u?.outcome??"")??[Ce,"faint"];return i`<span class=${h}>${f}</span>
			${u&&i`<p class="muted"><${Ke} at=${u.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:u=>i`<${Ke} at=${u.next_at} />`},{title:i`<${Uf} upcoming=${n.data} />`,style:"quarter medium",cell:u=>i`<${Vf} upcoming=${n.
data} name=${u.name} />`},tt()&&{title:"Actions",style:"buttons w11 medium",cell:u=>i`<${zf} schedule=${u} style="small" />`}],a=e.match?"No schedule has such a name":"No schedules yet";return i`<${ae} title="Schedules"><${qt} label="Find a schedule" value=${e.
match} /><//>
		<${V}>
			${!t.data&&i`<${re} of=${t} />`}
			${t.data&&s.length===0&&i`<${se} title=${a}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${s.length>0&&i`
				<${Ge} label="Schedules" columns=${r} rows=${s.slice(o,o+at)}
					id=${u=>u.name} />
				<${Un} from=${o} total=${s.length} />
			`}
		<//>`}function Jf({params:{name:e=""}}){let t=G("schedules",He),n=G(he("schedules",e,"history"),je*2),o=G(`${he("schedules",e,"next")}?limit=5`,He),s=G("schedules/upcoming",nt*4),l=Jo(),r=t.data?.schedules.
find(m=>m.name===e),a=r&&i`<${Wf} schedule=${r} />`,u=i`<${ae} title=${e} above=${["Schedules",E("schedules")]} badge=${a}>
		${r&&i`<${zf} schedule=${r} />`}
	<//>`;if(!r)return i`${u}<${re} of=${t.data?n:t} />`;let f=n.data?.runs,h=[["Rule",i`<code>${Bf(r)}</code>`],["Queue",i`<a href=${E("jobs",{queue:r.queue})}>${r.queue}</a>`],["Fired",D(r.fired)],["Fa\
iled",r.failed>0&&D(r.failed)],["Failing since",r.failing_since&&Xe(ke(r.failing_since))],["Skipped",r.skipped>0&&`${D(r.skipped)}, because a run was not over`],["Missed",r.last_missed_at&&`${D(r.missed)}\
, the last ${fl(r.last_missed_at)}: ${r.missed_reason}`]],g=o.data?.next.map(m=>[Xe(ke(m)),i`<${Ke} at=${m} />`])??[];return i`${u}
		${(r.refused||r.uncomputable)&&i`<${fe} tone="bad">${ye(r.refused||r.uncomputable)}<//>`}
		${r.paused&&i`<${fe} tone="warn"><b>This schedule is paused.</b> Its slots get no job.<//>`}
		<${Hf} schedule=${r} />
		<div class="job">
			<${V} title="Runs">
				${!f&&i`<${re} of=${n} />`}
				${f?.length===0&&i`<${se} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!f?.length&&i`<ol class="timeline">
					${f.map((m,_)=>i`
						<${c$} key=${m.job} run=${m} queue=${r.queue} nameOf=${l} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${V} title="Details"><${fn} rows=${h} /><//>
				<${V} title="The next 24 hours">
					<div class="inside">
						<${Vf} upcoming=${s.data} name=${e} />
						<${Uf} upcoming=${s.data} />
					</div>
					<${fn} rows=${g} />
					${o.data?.next.length===0&&i`<${se} title="No further run">
						${r.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function c$({run:e,queue:t,open:n,nameOf:o}){let[s,l]=If.get(e.outcome)??[e.outcome,"calm"],r=e.started_at??e.slot,a=[e.ended_at&&`after ${Pe(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return i`<li class="event-${l}">
		<header>
			<h3>
				<a class="row" href=${Et({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${a.filter(Boolean).join(" ")}</span>
			</h3>
			${r&&i`<span class="muted">${Xe(ke(r))}</span>`}
		</header>
		${e.outcome!=="ok"&&i`<${As} text=${e.reason||e.cut_off} open=${n} />`}
		<${zr} text=${e.output} open=${n} />
	</li>`}var Li=`pogod wanted ${location.pathname}`,u$=10*6e4;function f$(e){ho(t=>t.setItem(Li,`${Date.now()} ${e}`))}function d$(){let[,e,t=""]=/^(\d+) (.*)$/.exec(ho(n=>n.getItem(Li))??"")??[];return ho(n=>n.
removeItem(Li)),Date.now()-Number(e)<u$?t:""}function Qf({address:{view:e,params:t},onDone:n}){let[o,s]=Q({busy:!1,refusal:""});async function l(a){s({busy:!0,refusal:""});try{await Ha(a),await n();let u=d$();
e==="sign-in"&&mo(t.view?`#/${t.view}`:u||E(""))}catch(u){s({busy:!1,refusal:ye(it(u).message)})}}Ue(()=>{e!=="sign-in"&&f$(E(e,t))},[e,t]),Ue(()=>{e!=="sign-in"||!t.code||(mo(E("sign-in",{view:t.view})),
l({code:t.code}))},[t.code]);function r(a){a.preventDefault();let u=new FormData(a.target).get("token");o.busy||l({token:String(u).trim()})}return i`<main class="alone" aria-busy=${o.busy}>
		<img src=${qr} alt="" width="36" height="36" />
		<${ae} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&i`<${fe} tone="bad">${o.refusal}<//>`}</div>
		${Fe.tokens&&i`<form onSubmit=${r}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Fe.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Fe.tokens&&i`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${ul()&&!o.busy&&i`<p><a href=${E("")}>Go on as ${Fe.name}</a></p>`}
	</main>`}var ko=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function m$({view:e,params:t}){return new Map([["jobs",Pc],["queues",ko("match","order","from")],["names",ko("match","order","from","range")],["na\
me",ko(t.name?"name":"queue","range")],["batches",ko("match","from")],["schedules",ko("match","from")],["locks",ko("prefix","from")],["channels",ko("app","match")]]).get(e)}function p$(e){let t=m$(e);
if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};
if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s==="")return{name:o,why:"is empty"};let l=t[o];if(l&&!l.includes(s))return{name:o,why:`must be ${l.join(" or ")}`}}}function Kf({
address:e,children:t}){let n=p$(e);return n?i`<${ae} title="Not understood" />
		<${V}><${se} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${we({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${E("")}>begin at the overview</a>.
		<//><//>`:t}var ds=e=>e.max_processes>e.processes;function Yf(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(ds):[]}function Zf({scaling:e,range:t}){let n=G(pe("history/processes",{range:t}),t==="hour"?He*2:nt),{data:o}=n;return o?i`<div class="plots">
		${e.map(s=>i`<${h$} key=${s.host} of=${s} history=${o} />`)}
	</div>`:i`<div class="plots absent"><${re} of=${n} /></div>`}function h$({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let l=Ct(()=>{let a=s.hosts.find(({name:g})=>g===e);if(!a)return;
let u=Ti(a.processes,a.processes.length),f=a.processes.map((g,m)=>s.from+m*s.step).slice(u),h=[{label:"Processes",colour:"accent",values:a.processes.slice(u),filled:!0},{label:"Busy",colour:"good",values:a.
busy.slice(u)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:h}},[s,n,o]),r=a=>Number.isInteger(a)?String(
a):"";return l&&i`<${kn} ...${l} title=${t} marks=${s.marks} format=${gt} tick=${r} />`}function Xf({params:e}){let t=G("nodes",je),n=t.data?.nodes,o=Yf(n?.find(l=>l.self)?.report),s=Rn(e);return i`<${ae} title="Workers">${o.length>0&&i`<${Ln} range=${s} />`}<//>
		${!n&&i`<${re} of=${t} />`}
		${n?.map(l=>i`
			${n.length>1&&i`<h2 class="part">${Ps(l)}</h2>`}
			${l.self&&o.length>0&&i`<${Zf} scaling=${o} range=${s} />`}
			<${$$} key=${l.id} node=${l} />
		`)}`}function $$({node:e}){let{report:t}=e;if(!t)return i`<${fe} tone=${e.up?"warn":"bad"}>
			${e.up?ye(e.error):`Node ${Ps(e)} is down.`}
		<//>`;let n=t.workers.filter(s=>s.processes>0),o=t.workers.filter(s=>s.processes===0).flatMap(s=>s.list);return i`
		${n.length===0&&i`<${V}>
			<${se} title="No workers here">
				Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
				and run <code>pogod config reload</code>.
			<//>
		<//>`}
		<div class="workers">
			${n.map(s=>i`<${_$} key=${s.name} worker=${s} />`)}
		</div>
		<${w$} report=${t} />
		${o.length>0&&i`<${V} title="Runs of schedules, and processes from outside">
			<${ed} label="Other processes" list=${o} />
		<//>`}
	`}var g$=new Map([["waiting","Free"],["starting","Starting"],["draining","Finishing"],["running","Busy"]]);function ed({label:e,list:t}){return i`<${Ge} label=${e} columns=${[{title:"Process",style:"\
w6 muted",cell:({pid:s})=>s||Ce},{title:"Job",cell:({job:s,state:l})=>s?i`<div class="with-badge">
					<a class="row" href=${Et(s)}>
						${s.name?i`<${un} name=${s.name} />`:`${s.id} of ${s.queue}`}
					</a>
					${s.attempt>1&&i`<${Qe} tone="warn">Attempt ${s.attempt}<//>`}
				</div>`:i`<span class="muted">${g$.get(l)??l}</span>`},{title:"For",style:"number w6",cell:({job:s})=>s&&Wt(s.since)}]} rows=${t} id=${s=>`${s.pid} ${t.indexOf(s)}`} />`}function _$({worker:e}){let t=i`${e.
name} ${e.stalled&&i`<${Qe} tone="bad">Stalled<//>`}`,n=Math.max(e.processes,e.list.length),o=ds(e)?` \xB7 ${td(e)} processes`:"";return i`<${V} title=${t} aside="${e.running} of ${n} busy${o}">
		<div class="tags inside">
			${e.queues.slice(0,12).map(s=>i`<a class="tag" href=${E("queue",{name:s})}>${s}</a>`)}
			${e.queues.length>12&&i`
				<span class="muted">and ${Y(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${ed} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&i`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${Ke} at=${e.last_error_at} />: ${cn(e.last_error)}</p>
			</footer>
		`}
	<//>`}var td=e=>ds(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,b$=e=>ds(e)?e.current_processes:e.processes;function w$({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} m\
ode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(l=>({...l,name:`Pool ${l.name}`}))],s=[{title:"Pages and pools",cell:l=>l.name},{title:"Busy",
style:"number w6",cell:l=>`${l.running} of ${b$(l)}`},o.some(ds)&&{title:"Processes",style:"number w7 small",cell:td},{title:"Waiting",style:"number w6",cell:l=>D(l.queued)},{title:"Served",style:"num\
ber w8 small",cell:l=>D(l.done)},{title:"Failed",style:"number w6 small",cell:({failed:l})=>l===null?Ce:D(l)}];return o.length>0&&i`<${V}>
		<${Ge} label="Pages and pools" columns=${s} rows=${o}
			id=${l=>l.name} />
	<//>`}var y$=new Map([["",[jf,""]],["pages",[Cf,"pages","route"]],["queues",[hf,"queues"]],["queue",[gf,"queues","name"]],["jobs",[bf,"jobs"]],["job",[_c,"jobs","queue","id"]],["names",[Mf,"names"]],["name",
[Tf,"names","name","queue"]],["batches",[lc,"batches"]],["schedules",[Gf,"schedules"]],["schedule",[Jf,"schedules","name"]],["locks",[yf,"locks"]],["workers",[Xf,"workers"]],["channels",[rc,"channels"]],
["cluster",[ic,"cluster"]]]);function v$(){let e=Ba(),[t,n]=Q({}),o=be(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await Pr()})}catch(l){let r=it(l);n(a=>({data:[401,403].includes(r.
status)?void 0:a.data,problem:r})),setTimeout(s,He)}o.current=!1}}return Ue(()=>{s(),fo.addEventListener("refused",s),addEventListener("storage",s)},[]),t.data?!ul()||e.view==="sign-in"?i`<${Qf} address=${e} onDone=${s} />`:
i`<${x$} address=${e} onSignOut=${s} />`:i`<main class="alone" aria-busy=${!t.problem}><${re} of=${t} /></main>`}function x$({address:e,onSignOut:t}){let{view:n,params:o}=e,s=G("overview",je),{data:l,
problem:r}=s;Ue(()=>l&&za(l.at),[l]),Ja(),S$();let[a,u,...f]=y$.get(n)??[M$,"none"],h=JSON.stringify([n,f.map(y=>o[y])]),g=Ga(e,h),m=l&&!r&&!l.nodes.leader&&n!==""&&n!=="cluster",_=l?i`<${k$} key=${h}>
			<${Kf} address=${{view:n,params:o}}><${a} params=${o} overview=${l} /><//>
		<//>`:i`<${re} of=${s} />`;return i`<button class="skip" onClick=${()=>g.current?.focus()}>Skip to the content</button>
		<${tc} entry=${u} overview=${l} away=${!!r} onSignOut=${t} />
		<main ref=${g} tabindex="-1">
			<div role="alert">
				${l&&r&&i`<${fe} tone="bad">
					<b>${ye(r.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${m&&i`<${fe} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${_}
		</main>
		<${Xa} />`}function k$({children:e}){let[t]=qa(n=>reportError(n));return t?i`<${fe} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function S$(){Lt(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),Vo(E("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function M$(){return i`<${ae} title="Not found" />
		<${V}><${se} title="No view has this address">Begin at <a href=${E("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Ta(i`<${v$} />`,document.body);
