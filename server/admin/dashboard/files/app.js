var Sr,We,nc,bp,Zn,Zi,oc,sc,Bl,_r,Ls,rc,zl,jl,Hl,_p,vr={},kr=[],wp=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Tr=Array.isArray;function An(e,t){for(var n in t)e[n]=t[n];return e}
function Vl(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function Ul(e,t,n){var o,s,r,a={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:a[r]=t[r];if(arguments.length>2&&(a.children=arguments.length>3?
Sr.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)a[r]===void 0&&(a[r]=e.defaultProps[r]);return wr(e,a,o,s,null)}function wr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++nc,__i:-1,__u:0};return s==null&&We.vnode!=null&&We.vnode(r),r}function Mr(e){return e.children}function yr(e,t){this.props=e,this.context=t}function _o(e,t){if(t==null)return e.__?_o(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?_o(e):null}function yp(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=An({},t);r.__v=t.__v+1,We.vnode&&We.vnode(r),Gl(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??_o(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,uc(o,r,s),t.__e=t.__=null,r.__e!=n&&lc(r)}}function lc(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),lc(e)}function Xi(e){(!e.__d&&(e.__d=!0)&&Zn.push(e)&&!xr.__r++||Zi!=We.debounceRendering)&&((Zi=We.debounceRendering)||oc)(xr)}function xr(){
try{for(var e,t=1;Zn.length;)Zn.length>t&&Zn.sort(sc),e=Zn.shift(),t=Zn.length,yp(e)}finally{Zn.length=xr.__r=0}}function ac(e,t,n,o,s,r,a,i,c,f,p){var h,m,b,y,v,M,N=o&&o.__k||kr,k=t.length;for(c=vp(n,
t,N,c,k),h=0;h<k;h++)(b=n.__k[h])!=null&&(m=b.__i!=-1&&N[b.__i]||vr,b.__i=h,M=Gl(e,b,m,s,r,a,i,c,f,p),y=b.__e,b.ref&&m.ref!=b.ref&&(m.ref&&Jl(m.ref,null,b),p.push(b.ref,b.__c||y,b)),v==null&&y!=null&&
(v=y),4&b.__u?(c=ic(b,c,e),m.__e&&(m.__e=null)):typeof b.type=="function"&&M!==void 0?c=M:y&&(c=y.nextSibling),b.__u&=-7);return n.__e=v,c}function vp(e,t,n,o,s){var r,a,i,c,f,p=n.length,h=p,m=0;for(e.
__k=new Array(s),r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=e.__k[r]=wr(null,a,null,null,
null):Tr(a)?a=e.__k[r]=wr(Mr,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=e.__k[r]=wr(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):e.__k[r]=a,c=r+m,a.__=e,a.__b=e.__b+1,i=null,(f=a.__i=
kp(a,n,c,h))!=-1&&(h--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>p?m--:s<p&&m++),typeof a.type!="function"&&(a.__u|=4)):f!=c&&(f==c-1?m--:f==c+1?m++:(f>c?m--:m++,a.__u|=4))):e.__k[r]=null;
if(h)for(r=0;r<p;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=_o(i)),dc(i,i));return o}function ic(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
ic(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=_o(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function kp(e,t,n,o){var s,r,a,i=e.key,c=e.type,f=t[n],p=f!=null&&(2&f.__u)==0;if(f===null&&i==null||p&&i==f.key&&c==f.type)return n;if(o>(p?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((f=t[a=s>=0?s--:
r++])!=null&&(2&f.__u)==0&&i==f.key&&c==f.type)return a}return-1}function ec(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||wp.test(t)?n:n+"px"}function br(e,t,n,o,s){var r,
a;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||ec(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||ec(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(rc,"$1")),a=t.toLowerCase(),t=a in e||t=="onFocusOut"||t=="onFocusIn"?a.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[Ls]=o[Ls]:(n[Ls]=zl,e.addEventListener(t,r?Hl:
jl,r)):e.removeEventListener(t,r?Hl:jl,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function tc(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[_r]==null)t[_r]=zl++;else if(t[_r]<n[Ls])return;return n(We.event?We.event(t):t)}}}function Gl(e,t,n,o,s,r,a,i,c,f){
var p,h,m,b,y,v,M,N,k,C,P,G,A,se,Z,le,Q=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),r=[i=t.__e=n.__e]),(p=We.__b)&&p(t);e:if(typeof Q=="function"){h=a.length;try{if(k=t.props,
C=Q.prototype&&Q.prototype.render,P=(p=Q.contextType)&&o[p.__c],G=p?P?P.props.value:p.__:o,n.__c?N=(m=t.__c=n.__c).__=m.__E:(C?t.__c=m=new Q(k,G):(t.__c=m=new yr(k,G),m.constructor=Q,m.render=Sp),P&&P.
sub(m),m.state||(m.state={}),m.__n=o,b=m.__d=!0,m.__h=[],m._sb=[]),C&&m.__s==null&&(m.__s=m.state),C&&Q.getDerivedStateFromProps!=null&&(m.__s==m.state&&(m.__s=An({},m.__s)),An(m.__s,Q.getDerivedStateFromProps(
k,m.__s))),y=m.props,v=m.state,m.__v=t,b)C&&Q.getDerivedStateFromProps==null&&m.componentWillMount!=null&&m.componentWillMount(),C&&m.componentDidMount!=null&&m.__h.push(m.componentDidMount);else{if(C&&
Q.getDerivedStateFromProps==null&&k!==y&&m.componentWillReceiveProps!=null&&m.componentWillReceiveProps(k,G),t.__v==n.__v||!m.__e&&m.shouldComponentUpdate!=null&&m.shouldComponentUpdate(k,m.__s,G)===!1){
t.__v!=n.__v&&(m.props=k,m.state=m.__s,m.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(R){R&&(R.__=t)}),kr.push.apply(m.__h,m._sb),m._sb=[],m.__h.length&&a.push(m),i=_o(n);break e}m.componentWillUpdate!=
null&&m.componentWillUpdate(k,m.__s,G),C&&m.componentDidUpdate!=null&&m.__h.push(function(){m.componentDidUpdate(y,v,M)})}if(m.context=G,m.props=k,m.__P=e,m.__e=!1,A=We.__r,se=0,C)m.state=m.__s,m.__d=
!1,A&&A(t),p=m.render(m.props,m.state,m.context),kr.push.apply(m.__h,m._sb),m._sb=[];else do m.__d=!1,A&&A(t),p=m.render(m.props,m.state,m.context),m.state=m.__s;while(m.__d&&++se<25);m.state=m.__s,m.
getChildContext!=null&&(o=An(An({},o),m.getChildContext())),C&&!b&&m.getSnapshotBeforeUpdate!=null&&(M=m.getSnapshotBeforeUpdate(y,v)),Z=p!=null&&p.type===Mr&&p.key==null?fc(p.props.children):p,i=ac(e,
Tr(Z)?Z:[Z],t,n,o,s,r,a,i,c,f),m.base=t.__e,t.__u&=-161,m.__h.length&&a.push(m),N&&(m.__E=m.__=null)}catch(R){if(a.length=h,t.__v=null,c||r!=null){if(R.then){for(t.__u|=c?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(le=r.length;le--;)Vl(r[le])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),R.then||cc(t),We.__e(R,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=xp(n.__e,t,n,o,s,r,a,c,f);return(p=We.diffed)&&p(t),128&t.__u?void 0:i}function cc(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(cc))}function uc(e,t,n){for(var o=0;o<
n.length;o++)Jl(n[o],n[++o],n[++o]);We.__c&&We.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){We.__e(r,s.__v)}})}function fc(e){return typeof e!="object"||e==
null||e.__b>0?e:Tr(e)?e.map(fc):e.constructor!==void 0?null:An({},e)}function xp(e,t,n,o,s,r,a,i,c){var f,p,h,m,b,y,v,M=n.props||vr,N=t.props,k=t.type;if(k=="svg"?s="http://www.w3.org/2000/svg":k=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(f=0;f<r.length;f++)if((b=r[f])&&"setAttribute"in b==!!k&&(k?b.localName==k:b.nodeType==3)){e=b,r[f]=null;break}}
if(e==null){if(k==null)return document.createTextNode(N);e=document.createElementNS(s,k,N.is&&N),i&&(We.__m&&We.__m(t,r),i=!1),r=null}if(k==null)M===N||i&&e.data==N||(e.data=N);else{if(r=k=="textarea"&&
N.defaultValue!=null?null:r&&Sr.call(e.childNodes),!i&&r!=null)for(M={},f=0;f<e.attributes.length;f++)M[(b=e.attributes[f]).name]=b.value;for(f in M)b=M[f],f=="dangerouslySetInnerHTML"?h=b:f=="childre\
n"||f in N||f=="value"&&"defaultValue"in N||f=="checked"&&"defaultChecked"in N||br(e,f,null,b,s);for(f in N)b=N[f],f=="children"?m=b:f=="dangerouslySetInnerHTML"?p=b:f=="value"?y=b:f=="checked"?v=b:i&&
typeof b!="function"||M[f]===b||br(e,f,b,M[f],s);if(p)i||h&&(p.__html==h.__html||p.__html==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[];else if(h&&(e.innerHTML=""),ac(t.type=="template"?e.content:e,Tr(
m)?m:[m],t,n,o,k=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,a,r?r[0]:n.__k&&_o(n,0),i,c),r!=null)for(f=r.length;f--;)Vl(r[f]);i&&k!="textarea"||(f="value",k=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||k=="progress"&&!y||k=="option"&&y!=M[f])&&br(e,f,y,M[f],s),f="checked",v!=null&&v!=e[f]&&br(e,f,v,M[f],s))}return e}function Jl(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){We.__e(s,n)}}function dc(e,t,n){var o,s;if(We.unmount&&We.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||Jl(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){We.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&dc(o[s],t,n||typeof e.type!="function");n||
Vl(e.__e),e.__c=e.__=e.__e=void 0}function Sp(e,t,n){return this.constructor(e,n)}function mc(e,t,n){var o,s,r,a;t==document&&(t=document.documentElement),We.__&&We.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],a=[],Gl(t,e=(!o&&n||t).__k=Ul(Mr,null,[e]),s||vr,vr,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?Sr.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,a),uc(r,e,a),e.props.
children=null}Sr=kr.slice,We={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),a=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),a=s.__d),a)return s.__E=s}catch(i){e=i}throw e}},nc=0,bp=function(e){return e!=null&&e.constructor===void 0},yr.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=An({},this.state),typeof e=="function"&&(e=e(An({},n),this.props)),e&&An(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Xi(this))},yr.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Xi(this))},yr.prototype.render=Mr,Zn=[],oc=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,sc=function(e,t){return e.__v.
__b-t.__v.__b},xr.__r=0,Bl=Math.random().toString(8),_r="__d"+Bl,Ls="__a"+Bl,rc=/(PointerCapture)$|Capture$/i,zl=0,jl=tc(!1),Hl=tc(!0),_p=0;var wo,Ye,Ql,pc,Pr=0,vc=[],lt=We,hc=lt.__b,$c=lt.__r,gc=lt.diffed,bc=lt.__c,_c=lt.unmount,wc=lt.__;function qs(e,t){lt.__h&&lt.__h(Ye,e,Pr||t),Pr=0;var n=Ye.__H||(Ye.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function j(e){return Pr=1,Tp(xc,e)}function Tp(e,t,n){var o=qs(wo++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):xc(void 0,t),function(i){var c=o.__N?o.__N[0]:o.__[0],f=o.t(c,i);c!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Ye,!Ye.__f)){var s=function(i,c,f){if(!o.__c.__H)return!0;var p=!1,h=o.__c.props!==i;if(o.__c.__H.__.some(function(b){if(b.__N){p=!0;var y=b.__[0];b.__=
b.__N,b.__N=void 0,y!==b.__[0]&&(h=!0)}}),r){var m=r.call(this,i,c,f);return p?m||h:m}return!p||h};Ye.__f=!0;var r=Ye.shouldComponentUpdate,a=Ye.componentWillUpdate;Ye.componentWillUpdate=function(i,c,f){
if(this.__e){var p=r;r=void 0,s(i,c,f),r=p}a&&a.call(this,i,c,f)},Ye.shouldComponentUpdate=s}return o.__N||o.__}function Ot(e,t){var n=qs(wo++,3);!lt.__s&&Yl(n.__H,t)&&(n.__=e,n.u=t,Ye.__H.__h.push(n))}
function Be(e,t){var n=qs(wo++,4);!lt.__s&&Yl(n.__H,t)&&(n.__=e,n.u=t,Ye.__h.push(n))}function ye(e){return Pr=5,rt(function(){return{current:e}},[])}function rt(e,t){var n=qs(wo++,7);return Yl(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function kc(e){var t=qs(wo++,10),n=j();return t.__=e,Ye.componentDidCatch||(Ye.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function Mp(){for(var e;e=vc.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Or),t.__h.some(Kl),t.__h=[]}catch(n){t.__h=[],lt.__e(n,e.__v)}}}lt.__b=function(e){Ye=null,hc&&hc(e)},lt.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),wc&&wc(e,t)},lt.__r=function(e){$c&&$c(e),wo=0;var t=(Ye=e.__c).__H;t&&(Ql===Ye?(t.__h=[],Ye.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(Or),t.__h.some(Kl),t.__h=[],wo=0)),Ql=Ye},lt.diffed=function(e){gc&&gc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(vc.push(t)!==1&&pc===lt.requestAnimationFrame||((pc=lt.requestAnimationFrame)||
Op)(Mp)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),Ql=Ye=null},lt.__c=function(e,t){t.some(function(n){try{n.__h.some(Or),n.__h=n.__h.filter(function(o){return!o.__||Kl(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],lt.__e(o,n.__v)}}),bc&&bc(e,t)},lt.unmount=function(e){_c&&_c(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{Or(o)}catch(s){t=s}}),n.__H=void 0,t&&
lt.__e(t,n.__v))};var yc=typeof requestAnimationFrame=="function";function Op(e){var t,n=function(){clearTimeout(o),yc&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);yc&&(t=requestAnimationFrame(
n))}function Or(e){var t=Ye,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Ye=t}function Kl(e){var t=Ye;e.__c=e.__(),Ye=t}function Yl(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function xc(e,t){return typeof t=="function"?t(e):t}var Tc=new URL("../../api/v1/",import.meta.url),Zl=`pogod ${Tc.pathname}`,Pp=1e4,yo=new EventTarget,Ve={name:"",role:"",session:!1,tokens:!1},Ln=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function at(e){return e instanceof Ln?e:new Ln(0,String(e))}function Er(){return Ve.role==="read"||nt()}function nt(){return Ve.role==="operate"||Ve.role==="admin"}function ce(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function re(...e){return e.map(encodeURIComponent).join(
"/")}function Mn(e,t){let n=AbortSignal.timeout(Pp);return Xl("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function ve(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await Xl(
e,t,o)}catch(s){if(at(s).status!==419)throw s;return await na(),Xl(e,t,o)}}function ss(){yo.dispatchEvent(new Event("change"))}async function Xl(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Ln(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=ea();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?Cp(o):(o.set("Content-Type","application/jso\
n"),Ve.csrf_token&&o.set("X-CSRF-TOKEN",Ve.csrf_token));let r;try{r=await fetch(new URL(t,Tc),{...n,method:e,headers:o})}catch{let c=e==="GET"?"":" The change may have been made: look before you try a\
gain.";throw new Ln(0,`The node does not answer.${c}`)}let a=await r.json().catch(()=>{});if(r.ok&&(a!==void 0||r.status===204))return a;[401,403].includes(r.status)&&t!=="session"&&yo.dispatchEvent(new Event(
"refused"));let i=a?.detail??a?.message??`The answer (${r.status}) is not one of pogod's.`;throw new Ln(r.status,i,a?.count)}function Cp(e){let t=`${Sc(16)}-${Sc(8)}`;e.set("traceparent",`00-${t}-00`),
e.set("sentry-trace",`${t}-0`)}function Sc(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var Cr="";function ea(){try{return localStorage.getItem(
Zl)??Cr}catch{return Cr}}function ta(e){Cr="";try{e?localStorage.setItem(Zl,e):localStorage.removeItem(Zl)}catch{Cr=e}}async function na(){let e=ea();try{Ve=await Mn("session")}catch(t){if(at(t).status!==
401||!e)throw t;ea()===e&&ta(""),Ve=await Mn("session")}return Ve}async function Mc(e){let t=await ve("POST","session",e);ta(t.secret)}async function Oc(){try{await ve("DELETE","session")}finally{ta("")}}function S(e,t={}){return ce(`#/${e}`,t)}function it({queue:e,id:t}){return S("job",{queue:e,id:t})}function oa(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function ke(e){let{view:t,params:n}=oa();return S(t,{...n,...e})}function Xn(e){location.hash=e}function vo(e){location.replace(e)}function Pc(){let[e,t]=j(oa);return Ot(
()=>{let n=()=>t(oa());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Fs(e){let t;return()=>t??=e()}var Ep=Fs(()=>new Intl.NumberFormat("en")),Np=Fs(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),Cc=Fs(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Rp=Fs(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Ap=Fs(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),me="\u2013",O=e=>Ep().format(e),qn=e=>Np().format(e);function Ze(e){return e===null?me:e>0&&e<.01?"<0.01":e>=100?O(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function H(e,t,n=`${t}s`){return`${O(e)} ${e===1?t:n}`}function Qt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${Ze(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function ko(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function we(e){return e===null?me:e<.001?"<1 ms":e<.9995?`${Ze(Math.round(e*1e4)/10)} ms`:e<59.95?`${Ze(Math.round(e*10)/
10)} s`:Ue(Math.round(e))}function Ue(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var sa=0;function Ec(e){let t=Date.parse(e)-Date.now();Math.abs(t-sa)>3e3&&(sa=t)}var Lt=()=>(Date.now()+sa)/1e3,B=e=>Date.parse(e)/
1e3,pt=e=>Ue(Lt()-B(e));function Fn(e){let t=Lt()-B(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Ue(t).split(" ",2).join(" ")} ago`:`in ${Ue(t>-60?-t:Math.floor(-t/60)*60)}`}var Nr=()=>Cc().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Re=e=>Cc().format(e*1e3),Ds=e=>Rp().format(e*1e3),Nc=e=>Ap().format(e*1e3);function $e(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Kt(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function Rc(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var hn={ready:"Ready",delayed:"Delayed",reserved:"Reserved",failed:"Failed",completed:"Completed"};var Lp=1e4,qp=350,ra=!1,la=0,Is=()=>history.state??{};function Rr(e){history.replaceState({...Is(),...e},"")}function Ac(e,t){let n=ye(null),o=ye(t);return Be(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Is().top===void 0?void 0:Fp(Is())),[e]),n}function Fp({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,Lp);function r(){ra=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}ra=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function Dp({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Rr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function Ip(){clearTimeout(la),ra||(la=setTimeout(()=>Rr({top:scrollY,link:void 0}),
qp))}history.scrollRestoration="manual";addEventListener("click",Dp);addEventListener("scroll",Ip,{passive:!0});addEventListener("popstate",()=>clearTimeout(la));var ge=2e3,Te=5e3,Xe=15e3;function aa(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return yo.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),yo.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var Wp=0;function ia(e){Be(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Wp+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function W(e,t){let[n,o]=j({});return ia(e!==""&&n.path!==e),Be(()=>{if(e)return aa(async s=>{try{let r=await Mn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=at(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function Lc(){let[,e]=j(0);Be(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function rs(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var Fc=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,Fc(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},qc=new Map;function Dc(e){var t=qc.get(this);return t||(t=new Map,qc.set(this,t)),
(t=Fc(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],f=function(m){r===1&&(m||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,m,a):r===3&&(m||a)?(c.push(3,m,a),r=2):r===2&&a===
"..."&&m?c.push(4,m,0):r===2&&a&&!m?c.push(5,0,!0,a):r>=5&&((a||!m&&r===5)&&(c.push(r,0,a,s),r=6),m&&(c.push(r,m,0,s),r=6)),a=""},p=0;p<n.length;p++){p&&(r===1&&f(),f(p));for(var h=0;h<n[p].length;h++)
o=n[p][h],r===1?o==="<"?(f(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[p][h+1]===
">")?(f(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=Dc.bind(Ul);var Bp={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function Wt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Bp[e]} /></svg>`}var Ar=()=>{},Ic=()=>{};function xo(e){Ic({content:e})}function ca(e){Ar(e)}function Wc(){let[e,t]=j(void 0),[n,o]=j(void 0),s=ye(null);[Ar,Ic]=[t,o],Ot(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return Be(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${Wt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Wt} name="close" />
				</button>
			</div>`}
		</div>`}function et({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=j(!1);if(!nt())return null;async function c(){if(!a){i(!0);try{Ar(await n())}catch(p){Ar({text:$e(at(p).message),bad:!0})}i(
!1),ss()}}let f=p=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${p}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(p(),c())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>xo(f):c}>
		${r??e}
	</button>`}function Ws({kind:e,name:t,paused:n,style:o}){return l`<${et} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await ve("POST",re(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function fe({title:e,above:t,badge:n,children:o}){return Ot(()=>{document.title=`${e} \xB7 ${Ve.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function q({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Me({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function ue({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function ne({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function Y({
tone:e,children:t}){return l`<div class="callout ${e}"><${Wt} name=${e} /><div>${t}</div></div>`}function oe({of:e}){return e.problem?l`<${Y} tone="bad">${$e(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function pe({at:e}){return e?l`<time datetime=${e} title=${Re(B(e))}>${Fn(e)}</time>`:me}function Pt({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Bc({tags:e}){return e.map(t=>l`<a class="tag" href=${S("jobs",{tag:t})}>${t}</a>`)}function Dn({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${O(e)} ${n}">${O(e)}</a>`}function Yt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function So({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function On({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${ke({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function kt({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=j(o),a=ye(0);Ot(()=>r(c=>c.trim()===o?c:o),[o]),Ot(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current),a.current=setTimeout(()=>vo(ke({[t]:c.trim(),[n]:""})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}function ls(e,t=""){
return e.toLowerCase().includes(t.toLowerCase())}function To(e){try{return e(localStorage)??null}catch{return null}}var fa=new URL("icon.svg",import.meta.url).href;function jc({entry:e,overview:t,away:n,onSignOut:o}){let s=ye(null);Be(()=>{let h=s.current?.querySelector("[aria-current]");s.current?.scrollTo((h?.offsetLeft??
0)-100,0)},[e]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["\
batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],
{application:i}=Ve,c=a.filter(([h])=>h!=="batches"||Ve.batches),f=Ve.name==="anyone"?t?.node.mode:Ve.name,p=()=>Oc().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${S("")}>
			<img src=${fa} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([h,m,b,y])=>l`<li>
				<a href=${S(h)} aria-current=${h===e?"page":void 0}>
					<${Wt} name=${h||"overview"} />
					${m}
					${!!b&&l`<span class="wrong">${qn(b)}<span class="unseen"> ${y}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${f}${Ve.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${Ve.session&&l`<button class="link" onClick=${p}>Sign out</button>`}
			<${jp} />
		</div>
	</nav>`}var ua="pogod theme",da=matchMedia("(prefers-color-scheme: dark)");function Hc(e){document.documentElement.dataset.theme=e??(da.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var zc=()=>Hc(
To(e=>e.getItem(ua)));da.addEventListener("change",zc);zc();function jp(){let[,e]=j(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===da.matches;To(s=>o?
s.removeItem(ua):s.setItem(ua,t)),Hc(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Wt} name="theme" />
	</button>`}function Oe({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(h=>h!==!1),a=ye(null),i=ye(new Map),c=h=>i.current.get(o(h))??i.current.size,f=rs(a.current)?[...n].sort((h,m)=>c(h)-c(m)):n;i.current=
new Map(f.map((h,m)=>[o(h),m]));let p=r.map(h=>l`
		<th scope="col" class=${h.style} aria-sort=${h.order&&h.order===s?"descending":void 0}>
			${h.order?l`<a href=${ke({order:h.order})}>${h.title}</a>`:l`<span>${h.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${p}</tr>
		</thead>
		<tbody ref=${a}>
			${f.map(h=>l`<tr key=${o(h)}>
				${r.map(m=>l`<td class=${m.style}>${m.cell(h)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var ct=50;function Bt(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function jt({from:e,total:t,param:n="from",size:o=ct}){if(t<=o&&e===0)return null;let s=Math.min(e+o,t);return l`<footer>
		<span>${O(Math.min(e+1,s))} to ${O(s)} of ${O(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${ke({[n]:Math.max(e-o,0)||""})}>Previous</a>
			`}
			${s<t&&l`<a class="button" href=${ke({[n]:s})}>Next</a>`}
		</div>
	</footer>`}function Vc({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Hp({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await ve("POST",re("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${et} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function Uc({params:e}){let t=W(Ve.batches?ce("batches",{match:e.match,cursor:e.from}):"",Te),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${S("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${ue} tone=${Vc(a)[1]}>${Vc(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${O(a.total-a.pending)}\
 of ${O(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${Dn} n=${a.failed} tone="bad" label="failed"
				href=${S("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${pe} at=${a.created_at} />`},nt()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${Hp} batch=${a} />`}];
if(!Ve.batches)return l`<${fe} title="Batches" />
			<${q}>
				<${ne} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${fe} title="Batches"><${kt} label="Find a batch" value=${e.match} /><//>
		<${q}>
			${!n&&l`<${oe} of=${t} />`}
			${n?.length===0&&l`<${ne} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${Oe} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${ke({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${ke({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var zp=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${me}</span>`:
O(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>O(e)}];function Gc({params:e}){let t=W("apps",Te),n=t.data?.apps??[],o=n.find(({id:p})=>p===e.app)??n.at(0),s=W(o?ce(re("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Te),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${q} title=${o.id} aside="${H(o.connections,"connection")} · ${H(o.channels,"channel")}">
			${!r&&l`<${oe} of=${s} />`}
			${r?.length===0&&l`<${ne} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${Oe} label="Channels" columns=${zp} rows=${r}
					id=${p=>p.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${O(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${fe} title="Channels">
			${o&&l`<${kt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${On} label="App" param="app" value=${o?.id} options=${n.map(({id:p})=>[p,p])} />
			`}
		<//>
		${!t.data&&l`<${oe} of=${t} />`}
		${t.data&&!o&&l`<${q}>
			<${ne} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${Y} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${f}`}var Mo=e=>e.name||e.id;function as(){let{data:e}=W("nodes",Xe*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function Jc(){let e=W("nodes",ge),t=e.data?.nodes;return l`<${fe} title="Cluster" />
		${t?l`
			<${Vp} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${Gp} key=${n.id} node=${n} />`)}</div>
		`:l`<${oe} of=${e} />`}`}function Vp({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(Mo),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${Y} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${Y} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${H(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${Y} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var ma=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function Up(e){return e===null?me:ma(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${we(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Gp({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${ue} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${pe} at=${e.
last_heard_at} />`],["Lag",e.lag?H(e.lag,"entry","entries"):"none"],["Clock",n&&Up(e.clock_offset_ms)],["Round trip",n&&!e.self&&we(e.round_trip_ms/1e3)],["Free disk",r&&ma(r.low_space,Qt(r.disk_free_bytes))],
["Data and log",r&&`${Qt(r.file_bytes)} and ${Qt(r.log_bytes)}`],["A sync takes",r&&ma(r.slow,r.sync_median_ms?we(r.sync_median_ms/1e3):me)],["WebSockets",t?.hub&&O(t.hub.connections)],["Up for",t&&pt(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${q} title=${l`${Mo(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${Y} tone="warn">${$e(i)}<//>`)}
		${n&&e.error&&l`<${Y} tone="warn">${$e(e.error)}<//>`}
		<${Yt} rows=${a} />
	<//>`}var Qc=e=>Kc(e,{lenient:!1}),ha=e=>Kc(e,{lenient:!0});function Kc(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new pa(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var Jp=new TextDecoder("utf-8",{ignoreBOM:!0}),pa=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Jp.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Yc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Qp=new RegExp(Yc,
"i"),Kp=new RegExp(`(?:${Yc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),qr="\u2022\u2022\u2022\u2022\u2022\u2022",js=e=>Qp.test(e);function Fr(e){
let t=Kp.exec(e);return t?e.slice(0,t.index+t[0].length)+qr:e}function eo(e){return Zc(e)??Qc(e)??{kind:"string",text:e}}function Dr(e){return Zc(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var Hs=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Lr(e){return e.kind==="string"?eo(e.text):e}function Zc(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function In(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var Xc=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function eu({payload:e,attempts:t,max_attempts:n=0}){let o=Xc.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var $a=e=>Xc.test(e);function is(e){
if(!e.members)return Fr(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return tu(t,0).slice(0,200)}function tu(e,t){return e.slice(0,8).map(([o,s])=>js(o)?`${o}: ${qr}`:
/^\d+$/.test(o)?Bs(Lr(s),t):`${o}: ${Bs(Lr(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Bs(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return Fr(e.text.slice(0,400)).slice(
0,80);let[o,s]=[In(e,"class"),In(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Bs(s,t)}`;if(e.text)return n(e.text);let r=t<2?tu(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}var Yp=10*365*86400;function Ir({awaits:e,due_at:t,pushed_at:n}){return!!e&&e.kind!=="sleep"&&!!t&&B(t)-B(n)>=Yp}function Vs(e){return e.filter(t=>!t.ended_at||Oo(t)?!1:t.children?t.children.completed===
t.children.total:t.kind!=="signal"||t.timed_out)}var Zp=new Map([["step",/^(.*): try (\d+) of job \d+-\d+ failed$/s],["sleep",/^(.*): back-off (\d+) of job \d+-\d+$/s]]);function Oo({kind:e,name:t}){let n=Zp.
get(e)?.exec(t);return n?{step:n[1],number:Number(n[2])}:void 0}function nu(e){let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${O(e.length-5)} more`),new Intl.ListFormat(
"en-GB").format(n)}var zs=e=>e.ended_at??e.started_at??"";function ou(e,t){let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>B(zs(s))-B(zs(r)))){let s=B(zs(o)),r=t.findIndex(
a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}function su(e){let t=eu(e),n=t&&!$a(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Wr(e){let{spent:t,most:n,uncounted:o}=su(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function ru(e){let{spent:t,most:n,uncounted:o}=su(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function lu({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return $a(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function au({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function iu({ended_at:e},t){return Vs(t).filter(o=>o.kind==="step"||o.kind==="children").findLast(o=>!!o.ended_at&&B(o.ended_at)<=B(e))}function Ht({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Re(B(t))} · <${pe} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Br({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${it(e)}>${n?l`<${Pt} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${S(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function jr(e){let{data:t}=W(e?"jobs?state=reserved&limit=100":"",ge);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function to({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${Ze(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${ko(a)}</b> · ${Ze(n)} of ${Ze(o)}${r}</p>
	</div>`}var cs=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],us=(e="")=>e.startsWith("offer/"),Us="A remote worker hears of it only at its next touch or step, and may finish its job first.";function Hr({job:{queue:e,
id:t},worker:n,inRow:o}){let s=async()=>(await ve("POST",re("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. A worker that still lives is not stopped, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${et} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,r,"Cancel"]} />`}var cu=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Gs=e=>cu.get(e)?.label??e,zr=e=>/concurrency|rate/.test(e)?`${Gs(e)} limit`:Gs(e),no=e=>cu.get(e)?.cause??(e||
"a free process");function Vr({total:e,completed:t,failed:n,cancelled:o}){let s=[`${O(t)} of ${O(e)}`];return n&&s.push(`${O(n)} failed`),o&&s.push(`${O(o)} cancelled`),s.join(", ")}var Po=(e,t)=>H(e,`${t} child`,`${t}\
 children`),Js=(e,t)=>e.reduce((n,o)=>n+(o.children?.[t]??0),0),Qs=({steps:e=[]})=>Js(e,"failed")+Js(e,"cancelled"),uu=({steps:e,children:t})=>e?Js(e,"open"):t?.open??0,fu=e=>e.state==="failed"?0:uu(e);
function du(e){return e.steps?Qs(e)?`It runs ${Po(Qs(e),Js(e.steps,"cancelled")?"failed or cancelled":"failed")} again, and keeps the results of ${Po(Js(e.steps,"completed"),"completed")}.`:"":"If it \
has children, only the failed and the cancelled ones run again."}function mu(e){let t=uu(e);if(e.state==="failed")return t?`It leaves ${Po(t,"open")} to go on.`:"";let n=!e.steps&&!e.children&&!!e.step_count;
return[t>0&&`It cancels ${Po(t,"open")}, and any open descendants.`,!t&&Qs(e)>0&&"If it has open descendants, they are cancelled.",n&&"If it has open children, they are cancelled.",e.parent&&"Its pare\
nt counts it as cancelled."].filter(Boolean).join(" ")}var pu=100,Xp=600;function Co({value:e,depth:t=0}){let[n,o]=j(pu),{members:s}=e;if(!s)return l`<${hu} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*pu);return l`<ul>
		${s.slice(0,n).map(([c,f])=>l`
			<${eh} name=${c} value=${f} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${O(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function eh({name:e,value:t,depth:n,open:o}){let s=rt(()=>Lr(t),[t]),[r,a]=j(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=j(!1),f=l`<bdi class="name">${e}</bdi>`;if(js(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${qr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${hu} value=${s} revealed=${i} /></li>`;let p=H(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${m=>a(m.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||p}</span></summary>
			${r&&l`<${Co} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function hu({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=j(!1),r=t.slice(0,Xp),a=o?t:n?r:Fr(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var Ks=5,th=100,nh=4096;function $n({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function Ys({awaits:{kind:e,name:t}}){let n=Oo({kind:e,name:t});return n?l`Waits for try ${n.number+1} of <${$n} name=${n.
step} />`:e==="children"?l`Waits for the children of <${$n} name=${t} />`:l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${$n} name=${t} />`}function ga({job:e}){return!e.due_at||Ir(e)?"without \
a time-out":l`until ${Re(B(e.due_at))} (<${pe} at=${e.due_at} />)`}function ba({name:e,counts:t}){return l`<p><a href=${ke({step:e,state:"",from:""})}>${Vr(t)}</a></p>`}function $u({steps:e}){let[t,n]=j(
!1),o=a=>a.map(i=>l`<${oh} key="${i.kind} ${i.name}" step=${i} />`),s=e.length>3*Ks,r=e.slice(Ks);return l`${o(e.slice(0,Ks))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${H(r.length-Ks,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-Ks):r)}`}function oh({step:e}){let[t,n]=sh(e),o=Oo(e),s=l`<span class="muted">${t}</span> <${$n} name=${o?.step??e.name} />`,r=o?lh:ah;return l`<${Ht} title=${s} at=${zs(e)} tone="${n} step">
		<p class="muted">${rh(e)}${e.sent_by&&l`, sent <${Br} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${r} step=${e} text=${e.result} />`}
		${e.children&&l`<${ba} name=${e.name} counts=${e.children} />`}
		${e.pushed_count>0&&l`<${ih} step=${e} />`}
	<//>`}function sh({kind:e,name:t,children:n,ended_at:o,timed_out:s}){let r=Oo({kind:e,name:t});return r?e==="step"?[`Failed try ${r.number} of`,"bad"]:["Back-off of","calm"]:n?.failed||n?.cancelled?[
"Children of","bad"]:n?["Children of",n.open?"accent":"good"]:e==="step"?["Step","good"]:e==="sleep"?["Sleep",o?"calm":"warn"]:o&&!s?["Signal","accent"]:["No signal","warn"]}function rh({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step"||e==="children"&&!n)return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=we(B(n)-B(t));if(e==="chi\
ldren")return`${s?"timed out":"ended"} after ${r}`;let a=!o||B(n)<B(o)?", ended early by \u201CRun now\u201D":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait\
 of ${r}`}function lh({text:e}){return Hs(e)?l`<p class="result muted">Error encrypted</p>`:l`<p class="why">${e.startsWith('"')?JSON.parse(e):e}</p>`}function ah({step:{kind:e,name:t},text:n}){let[o,
s]=j(!1),r=e==="signal"?"Value":"Result",a=n.length>nh||js(t),i=rt(()=>a&&!o?void 0:Dr(n),[n,a&&!o]),c=rt(()=>a||!i?.members?Qt(new Blob([n]).size):is(i)||"empty",[n,a]);return Hs(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=th?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Co} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${p=>s(p.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Co} value=${i} />
		</div>`}
	</details>`}function ih({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${it(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${O(t-e.length)} more</span>`}
	</p>`}var gu=10,bu={failed:["Failed","bad"],cancelled:["Cancelled","warn"],open:["Open","calm"],completed:["Completed","good"]};function Ur({parent:{queue:e,id:t,step:n,key:o}}){return l`Child of <a href=${S(
"job",{queue:e,id:t,step:n})}>job ${t}</a> as <${$n} name=${o} />`}function _a({of:e}){return l`<div class="progress tally ${e.open?"":"resting"}">
		<progress aria-label="Completed children" value=${String(e.total?e.completed/e.total:1)}></progress>
		<p>${Vr(e)}</p>
	</div>`}function _u({job:e,params:t}){let n=e.steps?.filter(s=>s.children)??[],o=n.find(({name:s})=>s===t.step)??n.at(-1);return o&&l`<${ch} key=${o.name} job=${e} step=${o} params=${t} />`}function ch({
job:e,step:{name:t,children:n,ended_at:o},params:s}){let{state:r=""}=s,a=Bt(s),i=re("queues",e.queue,"jobs",e.id,"children"),c=n.open>0||e.state==="ready"||e.state==="reserved",p=W(ce(i,{name:t,state:r,
offset:a,limit:gu}),c?ge:Xe),h=p.data?.counts??n,m=p.data?.children??[],b=[["","All"],...Object.entries(bu).map(([M,[N]])=>[M,N])],y=h[r||"total"]??0,v=!o&&h.failed>0&&l`<${dh} path=${i} name=${t} failed=${h.
failed} />`;return l`<${q} title=${l`<span>Children of <${$n} name=${t} /></span>`} aside=${v}>
		<div class="inside family">
			<${_a} of=${h} />
			<${On} label="State of the children" options=${b} param="state" value=${r} />
			${p.data&&m.length===0&&l`<p class="muted">No child matches.</p>`}
		</div>
		${!p.data&&l`<${oe} of=${p} />`}
		${m.length>0&&l`<${Oe} label="Children" columns=${uh} rows=${m}
			id=${M=>M.key} />`}
		<${jt} from=${a} total=${y} size=${gu} />
	<//>`}var uh=[{title:"Child",cell:e=>l`<${fh} child=${e} />`},{title:"Queue",style:"w9 medium muted",cell:e=>e.queue}];function fh({child:e}){let{state:t,job_state:n,reason:o}=e,[s,r]=bu[t],a=l`<bdi>${e.
key||e.id}</bdi>`;return l`<div class="with-badge">
			${n?l`<a class="row" href=${it(e)}>${a}</a>`:l`<span class="gone">${a}</span>`}
			<${ue} tone=${r}>${t==="open"&&n?hn[n]:s}<//>
		</div>
		${o&&l`<p class="remark bad">${Kt(o)}</p>`}
		${!n&&l`<p class="muted">Its job is no longer kept.</p>`}`}function dh({path:e,name:t,failed:n}){let o=async()=>{let{count:s}=await ve("POST",`${e}/retry`,{name:t}),r=s<n?` ${O(n-s)} had no failed j\
ob, or a unique key that is taken.`:"";return{text:`Retried ${Po(s,"failed")}.${r}`,bad:s===0}};return l`<${et} verb="Retry ${Po(n,"failed")}" style="small primary" act=${o} />`}function oo({label:e,of:t,style:n,...o}){return nt()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>xo(r=>l`<${mh} ...${o} close=${r} />`)}>${e}</button>`:null}function mh({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=j(!1),[i,c]=j("");async function f(p){if(p.preventDefault(),r)return;let h=p.target,m=Object.fromEntries([...new FormData(h)].map(([b,y])=>[b,String(y).trim()]));a(!0);try{
let b=await n(m);ca(typeof b=="string"?{text:b}:b),h.isConnected&&s()}catch(b){let y=$e(at(b).message);h.isConnected?c(y):ca({text:y,bad:!0})}a(!1),ss()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${Y} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Wn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var ph=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Zs(){let[e,t]=j("900");return l`<${Wn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${ph.map(o=>l`<option value=${o}>${Ue(o)}</option>`)}
		</select>
	<//>`}function wu({state:e,stopping:t,awaits:n,step_count:o}){return o!==void 0&&e!=="completed"&&!t&&n?.kind!=="children"}function wa({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?
n.name:"";async function a({name:i,value:c}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,p=await ve("POST",re("queues",t,"signals"),hh(e,f,c));return p.duplicate?`The job has the signal \u201C${f}\u201D a\
lready, and keeps its first value.`:p.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return l`<${oo} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${Wn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Wn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function hh(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new Ln(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function ya({steps:e,step_count:t=0}){return e?Vs(e).length>0||e.some(n=>n.children):t>0}function yu({job:e,retry:t,style:n}){let{id:o,steps:s}=e,r=nu(Vs(s??[])),a=r?l`<bdi>${r}</bdi>`:
"all that it has finished",i=Qs(e)?"Retry with failed children\u2026":"Retry\u2026",c=s?.some(f=>f.children)?"All children and other jobs":"Jobs";return l`<${oo} label=${i} of="job ${o}" style=${n} title="Retry job ${o}?" verb="Retry"
			act=${f=>t(f.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${a}. The step that failed runs again, and then the rest. ${du(e)}
				</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${a}. ${c} that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function vu({kind:e,name:t}){let n=Oo({kind:e,name:t});return n?["End the back-off now?",`The step \u201C${n.step}\u201D gets its next try.`,"Cancel"]:e==="sleep"?["End the sleep now?",`The sle\
ep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time the wait out now?",`The wait for \u201C${t}\u201D times out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var $h={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function Gr({job:{state:e,stopping:t,stopped:n,worker:o}}){return t||n?l`<${ue} tone="warn">${n?"Stopped":"Stopping"}<//>`:
us(o)?l`<${ue} tone="calm">Offered<//>`:l`<${ue} tone=${$h[e]}>${hn[e]}<//>`}function ku({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(it(await ve("POST",re("queues",o,"jobs",n,"rerun")))),
{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time. It also counts again\
 for a batch or a chain.",i=ya(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${et} verb="Run again" act=${r} ask=${[`Run job ${n} again?`,a+i,"Cancel"]} />`}
function Jr({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&cs(e.worker),f=fu(e)>0,p=async(G="retry")=>{let A=await ve("POST",re("queues",s,"failed",o,G));return n?.(
it(A)),{text:"Retried as a new job.",href:n?void 0:it(A)}},h=async()=>(await ve("POST",re("queues",s,"jobs",o,"run")),{text:"The job is ready, and runs when a process is free."}),m=async()=>(await ve(
"DELETE",re("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${Us}`:""}`}:(n?.(),{text:f?"Deleted the job. Its open children are being cancelled.":"Deleted \
the job."}),b=t?`job ${o}`:void 0,y=t?"small":"primary",v=r==="reserved"?"Stop":"Delete",M=c?`It is not tried again. ${Us}`:"It is interrupted, and not tried again.",N=r==="reserved"?M:"This cannot be\
 undone.",k=ya(e)?l`<${yu} job=${e} style=${y} retry=${p} />`:l`<${et} verb="Retry" of=${b} style=${y} act=${p} />`,C=i?.kind==="signal",P=r==="delayed"&&i?.kind!=="children"&&!(C&&t);return l`${r==="\
failed"&&k}
		${C&&l`<${wa} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${y} />`}
		${P&&l`<${et} verb="Run now" of=${b} style=${C?"":y} act=${h}
			ask=${i?vu(i):void 0} />`}
		${!C&&!t&&wu(e)&&l`<${wa} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${Hr} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${et} verb=${f?`${v} and cancel children`:v} of=${b} style=${t?"plain":""}
					act=${m} ask=${[`${v} job ${o}?`,`${N} ${mu(e)}`]}>
				${t?l`<${Wt} name="delete" />`:void 0}
			<//>
		`}`}var gh=262144,xu=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,bh=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${xu}`),_h=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${xu}`),
wh=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),yh=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,vh=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,kh=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function xa(e){let t=e.slice(0,gh),n=bh.exec(t)?.[1];if(n)return Th(va(n));let[,o,s=""]=_h.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return Sh(va(s));let r=In(ha(va(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:Ch(In(r,"message")??r)}function Su(e,t=[]){let n=xa(e);return n?.heading?is(Sa(xh(n.heading,t))):n?is(n):e.startsWith('{"messenger":1,')?"":is(eo(e))}var Tu=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||Mu(n));function xh(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var Sh=e=>vh.test(
e)?{...eo(e),heading:[]}:eo(e),va=e=>In(eo(`["${e}"]`),"0")?.text??"",Sa=e=>({kind:"object",text:"",members:e}),ka=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function Th(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=ha(e);if(!t?.members)return;let n=Ph(t),o=Sa(n.map(([s,r])=>[s,Mh(r)]));return yh.test(t.text)?{...o,
heading:Tu(n)}:o}var Mu=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),Mh=e=>Mu(e)?{kind:"literal",text:Bs(e)}:e,Oh=([e,{text:t}])=>wh.test(e)||e==="job"&&t==="null";function Ph(e){let{
text:t,members:n=[]}=e,o=s=>ka(In(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?ka(s[0][1].members):s}}return n.filter(s=>!Oh(s))}function Ch(e){let n=(In(Ou(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:Pu(i).join(", ")}]),o=kh.get(e.
text),s=o?ka(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=Tu(n).filter(([,{text:a}])=>a);return{...Sa([...n,...s.filter(([a])=>a)]),heading:r}}function Ou(e){let t=In(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&Ou(n[1])}function Pu({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:Pu(n))}function Cu({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=j(!1),[r,a]=j(!1),i=rt(()=>xa(e),[e]),c=rt(()=>i&&!r?i:eo(e),[e,r]),f=l`${n<t?`the first ${Qt(n)} of ${Qt(t)}`:Qt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Own data":"Whole"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${q} title="Payload" aside=${f}>
		${n<t&&l`<${Y} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${So} label="Payload">${e}<//>`:l`<div class="tree"><${Co} key=${r} value=${c} /></div>`}
	<//>`}function Eu({text:e}){let t=rt(()=>Dr(e),[e]);return l`<${q} title="Result">
		${Hs(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${Co} value=${t} /></div>`}
	<//>`}function Nu({job:{queue:e,id:t,worker:n},take:o}){if(us(n))return null;let s=re("queues",e,"jobs",t),r=!!cs(n);return l`<div class="running">
		<${Lh} path="${s}/output" remote=${r} />
		${!r&&l`<${Eh} path="${s}/stack" take=${o} />`}
	</div>`}function Ta(){return l`<p class="muted">
		Nothing was logged. A setting brings the framework’s log here: see <code>docs/progress.md</code>.
	</p>`}function Eh({path:e,take:t}){let[n,o]=j(Number(t)),[s,r]=j({request:0});Ot(()=>{if(n===0)return;let m=new AbortController;return Mn(e,m.signal).then(b=>r({request:n,stack:b}),b=>m.signal.aborted||
r({request:n,problem:at(b).message})),()=>m.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,f=i??a?.unavailable,h=l`<button class="small" aria-disabled=${c} onClick=${()=>c||o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${q} title="Where it is now" aside=${h}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${Y} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${Nh} stack=${a} />`}
		</div>
		${a&&!f&&l`<${Rh} stack=${a} />`}
	<//>`}var Ru=({file:e})=>e!==""&&!e.includes("/vendor/");function Nh({stack:{frames:e,at:t,approximate:n}}){let o=e.find(Ru)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${pe} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function Rh({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${Ru(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var Ah=8;function Lh({path:e,remote:t}){let{data:n,problem:o}=W(e,ge),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=ye(null),a=ye(!0);Be(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:h=0,scrollTop:m=0,clientHeight:b=0}=r.current??{};a.current=h-m-b<Ah},c=!(t&&n?.running)&&n?.unavailable,f=n?c&&`No output can be shown: ${c}`:o?.message,
p=f?l`<p class="muted">${$e(f)}</p>`:n&&l`<${Ta} />`;return l`<${q} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:p}
	</div><//>`}var qh=65536,Fh=262144,Dh=256;function Au({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>qh?t==="reserved"&&n?Te:Xe*4:s.reduce((a,i)=>a+Dh+(i.result?.length??0),0)<=Fh?
ge:t==="ready"||t==="reserved"?Te:Xe}function Lu({params:e}){let{queue:t="",id:n="",stack:o}=e,[s,r]=j(ge),a=W(re("queues",t,"jobs",n),s),i=as(),{data:c,problem:f}=a,p=rt(()=>new Blob([c?.payload??""]).
size,[c?.payload]);if(c&&Au(c)!==s&&r(Au(c)),!c||f?.status===404){let N=l`<${q}>
			<${ne} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${S("jobs",{queue:t})}>the other jobs of ${t}</a>.
			<//>
		<//>`;return l`<${fe} title="Job ${n}" above=${["Jobs",S("jobs")]} />
			${f?.status===404?N:l`<${oe} of=${a} />`}`}let h=S("jobs",{queue:t,state:c.state}),m=[c.stopped?`Jobs of ${t}`:`${hn[c.state]} in ${t}`,h],b=l`<${Gr} job=${c} />`,y=p>=c.payload_bytes,v=location.hash,
M=N=>{location.hash===v&&vo(N??h)};return l`<${fe} title=${c.name||`Job ${c.id}`} above=${m} badge=${b}>
			<${Jr} job=${c} onGone=${M} />
			${c.state==="completed"&&y&&l`<${ku} job=${c} onGone=${M} />`}
		<//>
		${c.id!==n&&l`<${Y} tone="calm">
			Job <code>${n}</code> was retried. This is its newest job, <code>${c.id}</code>.
		<//>`}
		${c.dead_letter&&l`<${Y} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${c.parent&&l`<${Y} tone="calm">
			<${Ur} parent=${c.parent} />, in its step <${$n} name=${c.parent.step} />.
		<//>`}
		${c.awaits&&l`<${Y} tone="calm"><${Ys} awaits=${c.awaits} /> <${ga} job=${c} />.<//>`}
		${c.progress&&l`<${q} title=${c.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${to} of=${c.progress} running=${c.state==="reserved"} /></div>
		<//>`}
		${c.result&&l`<${Eu} text=${c.result} />`}
		${c.state==="reserved"&&l`
			<${Nu} key="${c.id} ${c.reserved_at}" job=${c} take=${!!o} />
		`}
		<${_u} job=${c} params=${e} />
		<div class="job">
			<${q} title="Time line"><${jh} job=${c} nameOf=${i} /><//>
			<div class="stack">
				<${Cu} job=${c} kept=${p} />
				<${q} title="Details"><${Ih} job=${c} /><//>
			</div>
		</div>`}function Ih({job:e}){return l`<${Yt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by \
an admin"],["Name",e.name&&l`<a href=${S("name",{name:e.name})}><${Pt} name=${e.name} /></a>`],["Queue",l`<a href=${S("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&l`
			<a href=${S("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${Bc} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Wr(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&we(e.timeout)],["Back-off",lu(e).map(we).join(", ")],["Expires",e.expires_at&&l`<${pe} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var Wh=new Map([["acked",
["was acked","good"]],["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["\
unsettled",["ended without an ack","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),[qu,Bh]=[-1/0,1/0];function jh({job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,
r={nameOf:t,steps:o},a=(p,h)=>[p.id===e.original_id?qu:B(p.pushed_at),l`<${Vh} key=${p.id} job=${e} of=${p} before=${h} />`],i=[...Ma(e.trail_omitted,"earlier job"),...n.flatMap((p,h)=>[a(p,n[h-1]),...Uh(
p,r)]),a(e,n.at(-1)),...Hh(e,r)],c=o.filter(({kind:p,name:h})=>p!==s?.kind||h!==s.name),f=ou(c,i.map(([p])=>p));return l`<ol class="timeline">
		${f.flatMap((p,h)=>[p[0]&&l`<${$u} key="${p[0].kind} ${p[0].name}" steps=${p} />`,i[h]?.[1]])}
	</ol>`}function Ma(e,t){return e>0?[[qu,l`<${Ht} title="${H(e,t)}, not kept" />`]]:[]}function Hh(e,t){let{history:n,state:o,ended_at:s}=e,r=n.at(-1),a=(n[0]?.attempt??1)-1,i=!!r?.reason&&e.reason.startsWith(
r.reason.slice(0,200)),c=Ma(a,"earlier attempt");for(let[f,p]of n.entries()){let h=n[f-1]?.ended_at??(a?void 0:e.pushed_at),m=p===r?{...p,reason:i?e.reason:p.reason,output:e.output||p.output}:p;c.push(
[B(p.ended_at),l`
			<${Du} key="${e.id} ${f}" ...${t} open=${p===r} after=${h} attempt=${m} />
		`])}return o==="failed"&&s&&c.push([B(s),l`<${Ht} title="The job failed" at=${s} tone="bad">
			${!i&&l`<${Eo} text=${e.reason} open />`}
		<//>`]),[...c,[Bh,l`<${zh} job=${e} nameOf=${t.nameOf} />`]]}function zh({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${Ys} awaits=${o} /></span>`;
return l`<${Ht} title=${r} at=${s} tone="accent">
			<p class="muted"><${ga} job=${e} /></p>
			${e.children&&l`<${ba} name=${o.name} counts=${e.children} />`}
		<//>`}return n==="ready"?l`<${Ht} title="Waits for ${no(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${Ht} title="Due" at=${e.due_at} tone="accent" />`:us(e.worker)?l`<${Ht} title="Offered to a remote worker" tone="accent" />`:
n==="reserved"&&l`
		<${Ht} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${pt(e.reserved_at??e.pushed_at)}, in ${Fu(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				It times out <${pe} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function Fu(e,t,n){let o=cs(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function Vh({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${Ht} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Br} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${Ht} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function Uh(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),a=Ma(s,"attempt");for(let[i,c]of n.entries())a.push([B(c.ended_at),l`
			<${Du} key="${e.id} ${i}" ...${t} open=${!1} attempt=${c}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&a.push([B(e.ended_at),l`<${Ht} title="The job failed" at=${e.ended_at} tone="bad">
			${!r&&l`<${Eo} text=${o} />`}
		<//>`]),a}function Du({attempt:e,after:t,open:n,nameOf:o,steps:s}){let r=e.outcome==="released"?Rc(e.output):void 0,{reason:a,output:i}=r?.reason?r:e,[c,f]=Wh.get(r?.reason?"error":e.outcome)??[e.outcome,
"calm"],p=we(B(e.ended_at)-B(e.started_at)),h=e.outcome==="postponed"&&", and spent no attempt",m=h?au(e,s):`Attempt ${e.attempt} ${c}`,b=t&&!s.some(y=>y.started_at)?B(e.started_at)-B(t):0;return l`<${Ht} title=${m} at=${s.
length?e.ended_at:e.started_at} tone=${f}>
		<p class="muted">
			${b>=1&&`began ${Ue(b)} later, `}ran ${p} in ${Fu(e.worker,e.node,o)}${h}
		</p>
		${!h&&e.outcome!=="acked"&&l`<${Gh} attempt=${e} steps=${s} />`}
		<${Eo} text=${a} open=${n} />
		<${Xs} text=${i} open=${n} />
		${n&&!h&&!e.output&&l`<${Ta} />`}
	<//>`}function Gh({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${$n} name=${e.failed_step} /> has thrown.</p>`;let n=iu(e,t);return n&&l`<p class="muted">The last finished step was <${$n} name=${n.
name} />.</p>`}function Eo({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return l`${n&&l`<p class="why">${n}</p>`}
		${s&&l`<details open=${t}>
			<summary>Stack trace</summary>
			<${So} label="Stack trace">${s}<//>
		</details>`}`}function Xs({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${So} label="Output">${n}<//>
	</details>`}function so(e){let[t,n]=j(!1),o=W(e?ce("jobs/reasons",e):"",t?300:Te);return Ot(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function ro({polled:e,filter:t,most:n=6}){let[o,s]=j(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:p,label:h})=>l`<a class="row two-lines whole" title=${Kt(h)}
					href=${S("jobs",{state:"failed",...t,reason:p})}>
				${Kt(h)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:p=>l`<${pe} at=${p.newest_at} />`},{title:"Jobs",style:"number w6",cell:p=>l`<b class="bad">${O(p.count)}</b>`}],f=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${H(r.length,"reason")}`}
	</button>`;return l`<${q} title="Failures by reason" aside=${a?f:"Still counting\u2026"}>
		${!e.data&&l`<${oe} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${ne} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${Oe} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${p=>p.key} />
		`}
		${i>0&&l`<footer>And ${H(i,"job")} with rarer reasons.</footer>`}
	<//>`}var Jh=["reasons","messages","names","queues"],Qh=1e3,Kh=5,Iu=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function Wu(e,t){for(let n of Jh){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<Qh)&&o.set(s,(o.get(s)??0)+r)}}function Bu({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return Kt(n)}function ju({contents:e,total:t,ofGroup:n}){let o=a=>Kt(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${Oa} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${Oa} title="Names" shares=${e.names} total=${t}
			show=${a=>a||"No name"} />
		<${Oa} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function Oa({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,Kh),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${O(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${O(r)}</b> <span>more</span></li>`}
		</ul>`}function Qr(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Hu=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(B(e));function zu(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":Hu(e)?Re(B(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} \
UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var Yh=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function Vu({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,r=`This node last reloaded or started on ${Re(B(t))}`,a=()=>xo(i=>l`<${Zh} filter=${e} close=${i} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${Qr(s)} when">
			${Yh.map(([i,c])=>l`<a href=${ke({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${c}</a>`)}
		</div>
		<button class="link" onClick=${a}>Other times…</button>
		${n==="reload"&&l`<a href=${ke({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function Pa(e=""){if(!Hu(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function Zh({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),Xn(ke({since:a("since"),before:a("before")}))}let o=Pa(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${Qr(e.state)} when?</h2>
		<${Wn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${Pa(e.since)} />
		<//>
		<${Wn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${Pa(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Uu={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},Gu={...Object.fromEntries(Object.keys(Uu).map(e=>[e,null])),state:Object.keys(hn),unnamed:["1","true"]};function Kr(e,t){return Object.entries(Uu).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${Qr(e.state)} ${o}`,value:zu(s)};let r=hn[s];return{key:n,label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function Ca(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var er={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",skips:", or had a \
unique key that is taken"},Ju={...er,effect:"Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"true"}},Qu={path:"jobs/run",verb:"\
Run",doing:"Making ready",done:"Made ready",effect:"Their delay or sleep ends now, and a wait for a signal times out. A wait for children goes on.",skips:", or waited for children"},Yr={path:"jobs/del\
ete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone. Their open children are cancelled.",danger:!0},Xh={...Yr,effect:"This cannot be undone. Their open children go on."},e$={
...Yr,verb:"Stop",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. Their open children are cancelled. ${Us}`},t$=new Map([["failed",[er,Xh]],["delayed",[Qu,Yr]],["rea\
dy",[Yr]],["reserved",[e$]]]);function Ku({filter:e,reason:t}){return nt()?t$.get(e.state)?.map(n=>{let o=()=>xo(s=>l`
			<${o$} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===Qu?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function n$(e){let t={matched:0,until:"",contents:Iu(),share:0,done:0,skipped:0},[n,o]=j({phase:"counting",filter:e,...t}),s=ye(!1),r=e.q?{wide:"true"}:void 0;async function a(){let f=Object.
keys(e).some(h=>h!=="queue"&&h!=="state")?1:"",p=n;try{for(let h="",m=0;h!==null&&!s.current;){let b=await Mn(ce("jobs/count",{...p.filter,...r,contents:f,cursor:h}));[h,m]=[b.next_cursor,m+b.scanned],
b.contents&&Wu(p.contents,b.contents);let{since:y,before:v}=b;p={...p,filter:{...p.filter,...y&&{since:y},...v&&{before:v}},matched:p.matched+b.count,until:p.until||(b.until??""),share:m/(b.total||1)},
o({...p,phase:h===null?"asking":"counting"})}}catch(h){o({...p,phase:"asking",matched:0,problem:at(h)})}}async function i(f){let p={...n,phase:"acting"},h="";try{for(;h!==null&&!s.current;){o(p);let m={
...p.filter,...r,...f.options,until:p.until,...h&&{cursor:h}},b=await ve("POST",f.path,m);h=b.next_cursor,p={...p,done:p.done+b.count,skipped:p.skipped+(b.skipped??0)}}}catch(m){let b=at(m);p={...p,done:p.
done+b.count,problem:b}}o({...p,phase:"ended",stopped:h!==null}),ss()}let c=()=>void(s.current=!0);return Be(()=>(a(),c),[]),{progress:n,act:i,halt:c}}function o$({deed:e,filter:t,reason:n,close:o}){let[
s,r]=j(e),{progress:a,act:i,halt:c}=n$(t),{phase:f,matched:p,done:h,skipped:m,stopped:b,problem:y}=a,v=H(p,"job"),M=f==="asking"&&p>0,N={...a.filter,queue:t.queue??"all queues"},k=Kr(N,Bu(a.contents)||
n),C=ye(null);Be(()=>void(f==="acting"&&C.current?.focus()),[f]);let P={counting:"Counting\u2026",asking:p?`${s.verb} ${v}?`:y?"The jobs could not be counted":"No job matches",acting:`${s.doing} ${v}\u2026`,
ended:`${s.done} ${H(h,"job")}`}[f],G=m?s.skips??"":"",A=h<p?`The other ${H(p-h,"job")} had changed meanwhile${G}.`:"",se={counting:`${v} so far.`,asking:p?`${s.effect} Jobs that come after this count\
 are left alone.`:"",acting:`${H(h,"job")} so far. It goes on while this stays open.`,ended:b?`It ended before all ${v} were done.`:A}[f];return l`<h2 id="question" aria-live="polite">${P}</h2>
		<${Yt} rows=${k.map(({label:Z,value:le})=>[Z,l`<bdi>${le}</bdi>`])} />
		${M&&a.contents.queues.size>0&&l`
			<${ju} contents=${a.contents} total=${p} ofGroup=${!!t.reason} />
		`}
		<p>${se}</p>
		${M&&e===er&&l`<label class="option">
			<input type="checkbox" checked=${s===Ju}
				onChange=${()=>r(s===er?Ju:er)} />
			<span>Retry jobs with steps from the start</span>
		</label>`}
		${f==="counting"&&l`<progress aria-label="Counted" value=${a.share}></progress>`}
		${f==="acting"&&l`<progress aria-label=${s.done} value=${(h+m)/p}></progress>`}
		${y&&l`<${Y} tone="bad">${$e(y.message)}<//>`}
		<div class="actions">
			<button ref=${C} onClick=${f==="acting"?c:o}>
				${f==="acting"?"Stop here":M||f==="counting"?"Cancel":"Close"}
			</button>
			${M&&l`<button class=${s.danger?"danger":"primary"} onClick=${()=>i(s)}>
				${s.verb} ${v}
			</button>`}
		</div>`}var Yu=6,Ea=100;function Zu({queue:{queue:e,groups:t,limits:n}}){let[o,s]=j(!1),r=ce(re("queues",e,"groups"),{limit:o?Ea:Yu}),a=W(t>0?r:"",Te),{groups:i=[],total:c=0}=a.data??{},f=ye(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let p=c>Yu&&l`<span>${H(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>Ea?`Show ${O(Ea)}`:"Show all"}
		</button>`;return l`<${q} title="Largest groups" aside=${p}>
		${t>0&&!a.data?l`<${oe} of=${a} />`:i.length===0&&l`<${ne} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${s$} queue=${e} groups=${i} />`}
	<//>`}function s$({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${S("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Ue(B(s)-Lt())}`:zr(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${Dn} n=${s} label="ready in ${o}"
				href=${S("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Reserved",style:"number w6 small",cell:({group:o,reserved:s})=>l`<${Dn} n=${s} label="reserved in ${o}"
				href=${S("jobs",{queue:e,group:o,state:"reserved"})} />`},nt()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${Na} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${Oe} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function Na({queue:e,group:t,held:n,style:o}){let s=async()=>(await ve("POST",re("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${et} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${oo} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await ve("POST",re("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Ue(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Zs} />
	<//>`}function Ra(e){let[t,n]=j(!1),{data:o,problem:s}=W(t?"":ce("forecasts",{queue:e}),Te);if(s?.status===404&&n(!0),!t)return r=>r.pending>0&&!s?o?.forecasts.find(a=>a.queue===r.queue):void 0}function r$(e){
let t=e<60?5:e<3600?60:600;return Ue(Math.max(Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function Aa({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${r$(t??0)}`;case"\
grows":return`grows by ${Ze(n)} a minute`;case"steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var l$="uplot",a$="u-hz",i$="u-vt",c$="u-title",u$="u-wrap",f$="u-under",d$="u-over",m$="u-axis",Ao="u-off",p$="u-select",h$="u-cursor-x",$$="u-cursor-y",g$="u-cursor-pt",b$="u-legend",_$="u-live",w$="\
u-inline",y$="u-series",v$="u-marker",Xu="u-label",k$="u-value",nr="width",or="height";var ef="bottom",fs="left",La="right",Za="#000",tf=Za+"0",qa="mousemove",nf="mousedown",Fa="mouseup",of="mouseenter",sf="mouseleave",rf="dblclick",x$="resize",S$="scroll",lf="change",nl="dppxchange",Xa="\
--",bs=typeof window<"u",ja=bs?document:null,ms=bs?window:null,T$=bs?navigator:null,Ee,Zr;function Ha(){let e=devicePixelRatio;Ee!=e&&(Ee=e,Zr&&Va(lf,Zr,Ha),Zr=matchMedia(`(min-resolution: ${Ee-.001}d\
ppx) and (max-resolution: ${Ee+.001}dppx)`),Lo(lf,Zr,Ha),ms.dispatchEvent(new CustomEvent(nl)))}function Zt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function za(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ge(e,t,n){e.style[t]=n+"px"}function gn(e,t,n,o){let s=ja.createElement(e);return t!=null&&Zt(s,t),n?.insertBefore(s,o),s}function an(e,t){return gn("div",e,t)}var af=new WeakMap;
function Pn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=af.get(e);r!=a&&(e.style.transform=r,af.set(e,r),t<0||n<0||t>o||n>s?Zt(e,Ao):za(e,Ao))}var cf=new WeakMap;function uf(e,t,n){let o=t+n,s=cf.
get(e);o!=s&&(cf.set(e,o),e.style.background=t,e.style.borderColor=n)}var ff=new WeakMap;function df(e,t,n,o){let s=t+""+n,r=ff.get(e);s!=r&&(ff.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var ei={passive:!0},M$={...ei,capture:!0};function Lo(e,t,n,o){t.addEventListener(e,n,o?M$:ei)}function Va(e,t,n,o){t.removeEventListener(e,n,
ei)}bs&&Ha();function bn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:Xt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Wf(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var Bf=e=>e!=null,jf=e=>e!=null&&e>0,rl=Wf(Bf),O$=Wf(jf);function P$(e,t,n,o=0,s=!1){let r=s?O$:rl,a=s?
jf:Bf;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let f=t;f<=n;f++){let p=e[f];a(p)&&(p<i?i=p:p>c&&(c=p))}return[i??Fe,c??-Fe]}function ll(e,t,n,o){
let s=hf(e),r=hf(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Bn:Hf,i=s==1?Xt:cn,c=r==1?cn:Xt,f=i(a($t(e))),p=c(a($t(t))),h=ps(n,f),m=ps(n,p);return n==10&&(f<0&&(h=De(h,-f)),p<0&&(m=De(m,-p))),
o||n==2?(e=h*s,t=m*r):(e=Gf(e,h),t=al(t,m)),[e,t]}function ti(e,t,n,o){let s=ll(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var ni=.1,mf={mode:3,pad:ni},rr={pad:0,soft:null,mode:0},C$={min:rr,max:rr};
function ol(e,t,n,o){return il(n)?pf(e,t,n):(rr.pad=n,rr.soft=o?0:null,rr.mode=o?3:0,pf(e,t,C$))}function Pe(e,t){return e??t}function E$(e,t,n){for(t=Pe(t,0),n=Pe(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function pf(e,t,n){let o=n.min,s=n.max,r=Pe(o.pad,0),a=Pe(s.pad,0),i=Pe(o.hard,-Fe),c=Pe(s.hard,Fe),f=Pe(o.soft,Fe),p=Pe(s.soft,-Fe),h=Pe(o.mode,0),m=Pe(s.mode,0),b=t-e,y=Bn(b),v=qt($t(e),
$t(t)),M=Bn(v),N=$t(M-y);(b<1e-24||N>10)&&(b=0,(e==0||t==0)&&(b=1e-24,h==2&&f!=Fe&&(r=0),m==2&&p!=-Fe&&(a=0)));let k=b||v||1e3,C=Bn(k),P=ps(10,Xt(C)),G=k*(b==0?e==0?.1:1:r),A=De(Gf(e-G,P/10),24),se=e>=
f&&(h==1||h==3&&A<=f||h==2&&A>=f)?f:Fe,Z=qt(i,A<se&&e>=se?se:_n(se,A)),le=k*(b==0?t==0?.1:1:a),Q=De(al(t+le,P/10),24),R=t<=p&&(m==1||m==3&&Q>=p||m==2&&Q<=p)?p:-Fe,ie=_n(c,Q>R&&t<=R?R:qt(R,Q));return Z==
ie&&Z==0&&(ie=100),[Z,ie]}var N$=new Intl.NumberFormat(bs?T$.language:"en-US"),oi=e=>N$.format(e),en=Math,tl=en.PI,$t=en.abs,Xt=en.floor,ht=en.round,cn=en.ceil,_n=en.min,qt=en.max,ps=en.pow,hf=en.sign,
Bn=en.log10,Hf=en.log2,R$=(e,t=1)=>en.sinh(e)*t,Da=(e,t=1)=>en.asinh(e/t),Fe=1/0;function $f(e){return(Bn((e^e>>31)-(e>>31))|0)+1}function Ua(e,t,n){return _n(qt(e,t),n)}function zf(e){return typeof e==
"function"}function be(e){return zf(e)?e:()=>e}var A$=()=>{},Vf=e=>e,Uf=(e,t)=>t,L$=e=>null,gf=e=>!0,bf=(e,t)=>e==t,q$=/\.\d*?(?=9{6,}|0{6,})/gm,qo=e=>{if(Qf(e)||ao.has(e))return e;let t=`${e}`,n=t.match(
q$);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${qo(s)}e${r}`}return De(e,o)};function No(e,t){return qo(De(qo(e/t))*t)}function al(e,t){return qo(cn(
qo(e/t))*t)}function Gf(e,t){return qo(Xt(qo(e/t))*t)}function De(e,t=0){if(Qf(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return ht(o)/n}var ao=new Map;function Jf(e){return((""+e).split(".")[1]||
"").length}function ar(e,t,n,o){let s=[],r=o.map(Jf);for(let a=t;a<n;a++){let i=$t(a),c=De(ps(e,a),i);for(let f=0;f<o.length;f++){let p=e==10?+`${o[f]}e${a}`:o[f]*c,h=(a>=0?0:i)+(a>=r[f]?0:r[f]),m=e==
10?p:De(p,h);s.push(m),ao.set(m,h)}}return s}var lr={},si=[],hs=[null,null],lo=Array.isArray,Qf=Number.isInteger,F$=e=>e===void 0;function _f(e){return typeof e=="string"}function il(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function D$(e){return e!=null&&typeof e=="object"}var I$=Object.getPrototypeOf(Uint8Array),Kf="__proto__";function $s(e,t=il){let n;if(lo(e)){let o=e.
find(s=>s!=null);if(lo(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=$s(e[s],t)}else n=e.slice()}else if(e instanceof I$)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Kf&&(n[o]=$s(e[o],
t))}else n=e;return n}function ft(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Kf&&(il(e[s])?ft(e[s],$s(o[s])):e[s]=$s(o[s]))}return e}var W$=0,B$=1,j$=2;function H$(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function z$(e,t){if(G$(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return J$(a[0])||(a=U$(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],f=c.length;for(let p=0;p<f;p++)n.add(c[p])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let f=1;f<i.length;f++){let p=i[f],h=Array(s).fill(void 0),m=t?t[a][f]:B$,b=[];for(let y=0;y<p.length;y++){
let v=p[y],M=r.get(c[y]);v===null?m!=W$&&(h[M]=v,m==j$&&b.push(M)):h[M]=v}H$(h,b,s),o.push(h)}}return o}var V$=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function U$(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function G$(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function J$(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=qt(1,Xt((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var Yf=[
"January","February","March","April","May","June","July","August","September","October","November","December"],Zf=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Xf(e){
return e.slice(0,3)}var Q$=Zf.map(Xf),K$=Yf.map(Xf),Y$={MMMM:Yf,MMM:K$,WWWW:Zf,WWW:Q$};function tr(e){return(e<10?"0":"")+e}function Z$(e){return(e<10?"00":e<100?"0":"")+e}var X$={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>tr(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>tr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>tr(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>tr(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>tr(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Z$(e.getMilliseconds())};function ri(e,t){t=t||Y$;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?X$[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var eg=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function tg(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==eg?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var ed=e=>e%1==0,sl=[1,2,2.5,5],ng=ar(10,-32,0,sl),td=ar(10,0,32,sl),og=td.filter(ed),Ro=ng.concat(td),li=`
`,nd="{YYYY}",wf=li+nd,od="{M}/{D}",sr=li+od,Xr=sr+"/{YY}",sd="{aa}",sg="{h}:{mm}",ds=sg+sd,yf=li+ds,vf=":{ss}",Ae=null;function rd(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?ar(10,0,3,
sl).filter(ed):ar(10,-3,0,sl)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,nd,Ae,Ae,Ae,Ae,Ae,Ae,1],[s*28,"{MMM}",wf,Ae,Ae,Ae,Ae,Ae,1],[s,od,wf,Ae,Ae,Ae,Ae,Ae,1],[o,"{h}"+sd,Xr,Ae,sr,Ae,Ae,Ae,1],[n,ds,Xr,Ae,sr,Ae,Ae,Ae,1],[t,vf,Xr+" "+ds,Ae,sr+" "+ds,Ae,yf,Ae,1],[e,vf+"\
.{fff}",Xr+" "+ds,Ae,sr+" "+ds,Ae,yf,Ae,1]];function p(h){return(m,b,y,v,M,N)=>{let k=[],C=M>=a,P=M>=r&&M<a,G=h(y),A=De(G*e,3),se=Ia(G.getFullYear(),C?0:G.getMonth(),P||C?1:G.getDate()),Z=De(se*e,3);if(P||
C){let le=P?M/r:0,Q=C?M/a:0,R=A==Z?A:De(Ia(se.getFullYear()+Q,se.getMonth()+le,1)*e,3),ie=new Date(ht(R/e)),z=ie.getFullYear(),ee=ie.getMonth();for(let K=0;R<=v;K++){let _e=Ia(z+Q*K,ee+le*K,1),J=_e-h(
De(_e*e,3));R=De((+_e+J)*e,3),R<=v&&k.push(R)}}else{let le=M>=s?s:M,Q=Xt(y)-Xt(A),R=Z+Q+al(A-Z,le);k.push(R);let ie=h(R),z=ie.getHours()+ie.getMinutes()/n+ie.getSeconds()/o,ee=M/o,K=m.axes[b]._space,_e=N/
K;for(;R=De(R+M,e==1?0:3),!(R>v);)if(ee>1){let J=Xt(De(z+ee,6))%24,xe=h(R).getHours()-J;xe>1&&(xe=-1),R-=xe*o,z=(z+ee)%24;let Le=k[k.length-1];De((R-Le)/M,3)*_e>=.7&&k.push(R)}else k.push(R)}return k}}
return[c,f,p]}var[rg,lg,ag]=rd(1),[ig,cg,ug]=rd(.001);ar(2,-53,53,[1]);function kf(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function xf(e,t){return(n,o,s,r,a)=>{
let i=t.find(y=>a>=y[0])||t[t.length-1],c,f,p,h,m,b;return o.map(y=>{let v=e(y),M=v.getFullYear(),N=v.getMonth(),k=v.getDate(),C=v.getHours(),P=v.getMinutes(),G=v.getSeconds(),A=M!=c&&i[2]||N!=f&&i[3]||
k!=p&&i[4]||C!=h&&i[5]||P!=m&&i[6]||G!=b&&i[7]||i[1];return c=M,f=N,p=k,h=C,m=P,b=G,A(v)})}}function fg(e,t){let n=ri(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function Ia(e,t,n){return new Date(e,t,n)}
function Sf(e,t){return t(e)}var dg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Tf(e,t){return(n,o,s,r)=>r==null?Xa:t(e(o))}function mg(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?
n.points.stroke(e,t):null}function pg(e,t){return e.series[t].fill(e,t)}var hg={show:!0,live:!0,isolate:!1,mount:A$,markers:{show:!0,width:2,stroke:mg,fill:pg,dash:"solid"},idx:null,idxs:null,values:[]};
function $g(e,t){let n=e.cursor.points,o=an(),s=n.size(e,t);Ge(o,nr,s),Ge(o,or,s);let r=s/-2;Ge(o,"marginLeft",r),Ge(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ge(o,"borderWidth",a),o}function gg(e,t){
let n=e.series[t].points;return n._fill||n._stroke}function bg(e,t){let n=e.series[t].points;return n._stroke||n._fill}function _g(e,t){return e.series[t].points.size}var Wa=[0,0];function wg(e,t,n){return Wa[0]=
t,Wa[1]=n,Wa}function el(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function Ba(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var yg={show:!0,x:!0,y:!0,lock:!1,move:wg,points:{one:!1,
show:$g,size:_g,width:0,stroke:bg,fill:gg},bind:{mousedown:el,mouseup:el,click:el,dblclick:el,mousemove:Ba,mouseleave:Ba,mouseenter:Ba},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},ld={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},ai=ft({},ld,{filter:Uf}),ad=ft({},ai,{size:10}),id=ft({},ld,{show:!1}),ii='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',cd="bold "+ii,ud=1.5,Mf={show:!0,scale:"x",stroke:Za,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:cd,
side:2,grid:ai,ticks:ad,border:id,font:ii,lineGap:ud,rotate:0},vg="Value",kg="Time",Of={show:!0,scale:"x",auto:!1,sorted:1,min:Fe,max:-Fe,idxs:[]};function xg(e,t,n,o,s){return t.map(r=>r==null?"":oi(
r))}function Sg(e,t,n,o,s,r,a){let i=[],c=ao.get(s)||0;n=a?n:De(al(n,s),c);for(let f=n;f<=o;f=De(f+s,c))i.push(Object.is(f,-0)?0:f);return i}function Ga(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,f=c==10?Bn:Hf,p=Xt(f(n));s=ps(c,p),c==10&&(s=Ro[bn(s,Ro)]);let h=n,m=s*c;c==10&&(m=Ro[bn(m,Ro)]);do i.push(h),h=h+s,c==10&&!ao.has(h)&&(h=De(h,ao.get(s))),h>=m&&(s=h,m=s*c,c==10&&(m=Ro[bn(m,Ro)]));while(h<=
o);return i}function Tg(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,f=o>c?Ga(e,t,qt(c,n),o,s):[c],p=o>=0&&n<=0?[0]:[];return(n<-c?Ga(e,t,qt(c,-o),-n,s):[c]).reverse().map(m=>-m).concat(p,f)}var fd=/./,
Mg=/[12357]/,Og=/[125]/,Pf=/1/,Ja=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function Pg(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,f=r.
_space,p=c(10,a),h=c(9,a)-p>=f?fd:c(7,a)-p>=f?Mg:c(5,a)-p>=f?Og:Pf;if(h==Pf){let m=$t(c(1,a)-p);if(m<f)return Ja(t.slice().reverse(),i.distr,h,cn(f/m)).reverse()}return Ja(t,i.distr,h,1)}function Cg(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,f=$t(c(1,a)-c(2,a));return f<i?Ja(t.slice().reverse(),3,fd,cn(i/f)).reverse():t}function Eg(e,t,n,o){return o==null?Xa:t==null?"":oi(t)}var Cf={show:!0,
scale:"y",stroke:Za,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:cd,side:3,grid:ai,ticks:ad,border:id,font:ii,lineGap:ud,rotate:0};function Ng(e,t){let n=3+(e||1)*2;return De(n*t,
3)}function Rg(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=$t(a-r),c=e.series[t],f=i/(c.points.space*Ee);return o[1]-o[0]<=f}var Ef={scale:null,
auto:!0,sorted:0,min:Fe,max:-Fe},dd=(e,t,n,o,s)=>s,Nf={show:!0,auto:!0,sorted:0,gaps:dd,alpha:1,facets:[ft({},Ef,{scale:"x"}),ft({},Ef,{scale:"y"})]},Rf={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:dd,alpha:1,points:{show:Rg,filter:null},values:null,min:Fe,max:-Fe,idxs:[],path:null,clip:null};function Ag(e,t,n,o,s){return n/10}var md={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},Lg=ft({},md,{time:!1,ori:1}),Af={};function pd(e,t){let n=Af[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,f){for(let p=0;p<
n.plots.length;p++)n.plots[p]!=s&&n.plots[p].pub(o,s,r,a,i,c,f)}},e!=null&&(Af[e]=n)),n}var gs=1,Qa=2;function Fo(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
f=o==2?r[1]:r[t],p=o==2?a[s.facets[0].scale]:a[e.series[0].scale],h=o==2?a[s.facets[1].scale]:a[s.scale],m=i.left,b=i.top,y=i.width,v=i.height,M=e.valToPosH,N=e.valToPosV;return p.ori==0?n(s,c,f,p,h,M,
N,m,b,y,v,ul,_s,dl,$d,bd):n(s,c,f,p,h,N,M,b,m,v,y,fl,ws,fi,gd,_d)}function ci(e,t){let n=0,o=0,s=Pe(e.bands,si);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function qg(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function jn(e,t,n,o,s,r){return Fo(e,t,(a,i,c,f,p,h,m,b,y,v,M)=>{let N=a.pxRound,k=f.dir*(f.ori==0?1:-1),C=f.ori==0?_s:ws,P,G;k==1?(P=n,G=o):(P=o,G=n);let A=N(h(i[P],f,v,b)),se=N(m(c[P],p,M,y)),
Z=N(h(i[G],f,v,b)),le=N(m(r==1?p.max:p.min,p,M,y)),Q=new Path2D(s);return C(Q,Z,le),C(Q,A,le),C(Q,A,se),Q})}function cl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?dl:fi,c=n;for(let h=0;h<
e.length;h++){let m=e[h];if(m[1]>m[0]){let b=m[0]-c;b>0&&i(a,c,o,b,o+r),c=m[1]}}let f=n+s-c,p=10;f>0&&i(a,c,o-p/2,f,o+r+p)}return a}function Fg(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function ui(e,t,n,o,s,r,a){let i=[],c=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let h=f,m=f;if(s==1)for(;++f<=o&&t[f]===null;)m=f;else for(;--f>=n&&t[f]===null;)m=f;let b=r(e[h]),y=m==
h?b:r(e[m]),v=h-s;b=a<=0&&v>=0&&v<c?r(e[v]):b;let N=m+s;y=a>=0&&N>=0&&N<c?r(e[N]):y,y>=b&&i.push([b,y])}return i}function Lf(e){return e==0?Vf:e==1?ht:t=>No(t,e)}function hd(e){let t=e==0?ul:fl,n=e==0?
(s,r,a,i,c,f)=>{s.arcTo(r,a,i,c,f)}:(s,r,a,i,c,f)=>{s.arcTo(a,r,c,i,f)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,f=0,p=0)=>{f==0&&p==0?o(s,r,a,i,c):(f=_n(f,
i/2,c/2),p=_n(p,i/2,c/2),t(s,r+f,a),n(s,r+i,a,r+i,a+c,f),n(s,r+i,a+c,r,a+c,p),n(s,r,a+c,r,a,p),n(s,r,a,r+i,a,f),s.closePath())}}var ul=(e,t,n)=>{e.moveTo(t,n)},fl=(e,t,n)=>{e.moveTo(n,t)},_s=(e,t,n)=>{
e.lineTo(t,n)},ws=(e,t,n)=>{e.lineTo(n,t)},dl=hd(0),fi=hd(1),$d=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},gd=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},bd=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},_d=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function wd(e){return(t,n,o,s,r)=>Fo(t,n,(a,i,c,f,p,h,m,b,y,v,M)=>{let{pxRound:N,points:k}=a,C,P;f.ori==0?(C=ul,P=$d):(C=fl,P=gd);let G=De(k.width*Ee,3),A=(k.size-k.width)/
2*Ee,se=De(A*2,3),Z=new Path2D,le=new Path2D,{left:Q,top:R,width:ie,height:z}=t.bbox;dl(le,Q-se,R-se,ie+se*2,z+se*2);let ee=K=>{if(c[K]!=null){let _e=N(h(i[K],f,v,b)),J=N(m(c[K],p,M,y));C(Z,_e+A,J),P(
Z,_e,J,A,0,tl*2)}};if(r)r.forEach(ee);else for(let K=o;K<=s;K++)ee(K);return{stroke:G>0?Z:null,fill:Z,clip:le,flags:gs|Qa}})}function yd(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var Dg=yd(_s),Ig=yd(ws);function vd(e){let t=Pe(e?.alignGaps,0);return(n,o,s,r)=>Fo(n,o,(a,i,c,f,p,h,m,b,y,v,M)=>{[s,r]=rl(c,s,r);let N=a.pxRound,k=z=>N(h(z,f,v,b)),C=z=>N(m(z,p,M,
y)),P,G;f.ori==0?(P=_s,G=Dg):(P=ws,G=Ig);let A=f.dir*(f.ori==0?1:-1),se={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:gs},Z=se.stroke,le=!1;if(r-s>=v*4){let z=V=>n.posToVal(V,f.key,
!0),ee=null,K=null,_e,J,Ft,Je=k(i[A==1?s:r]),xe=k(i[s]),Le=k(i[r]),de=z(A==1?xe+1:Le-1);for(let V=A==1?s:r;V>=s&&V<=r;V+=A){let dt=i[V],Qe=(A==1?dt<de:dt>de)?Je:k(dt),Ne=c[V];Qe==Je?Ne!=null?(J=Ne,ee==
null?(P(Z,Qe,C(J)),_e=ee=K=J):J<ee?ee=J:J>K&&(K=J)):Ne===null&&(le=!0):(ee!=null&&G(Z,Je,C(ee),C(K),C(_e),C(J)),Ne!=null?(J=Ne,P(Z,Qe,C(J)),ee=K=_e=J):(ee=K=null,Ne===null&&(le=!0)),Je=Qe,de=z(Je+A))}
ee!=null&&ee!=K&&Ft!=Je&&G(Z,Je,C(ee),C(K),C(_e),C(J))}else for(let z=A==1?s:r;z>=s&&z<=r;z+=A){let ee=c[z];ee===null?le=!0:ee!=null&&P(Z,k(i[z]),C(ee))}let[R,ie]=ci(n,o);if(a.fill!=null||R!=0){let z=se.
fill=new Path2D(Z),ee=a.fillTo(n,o,a.min,a.max,R),K=C(ee),_e=k(i[s]),J=k(i[r]);A==-1&&([J,_e]=[_e,J]),P(z,J,K),P(z,_e,K)}if(!a.spanGaps){let z=[];le&&z.push(...ui(i,c,s,r,A,k,t)),se.gaps=z=a.gaps(n,o,
s,r,z),se.clip=cl(z,f.ori,b,y,v,M)}return ie!=0&&(se.band=ie==2?[jn(n,o,s,r,Z,-1),jn(n,o,s,r,Z,1)]:jn(n,o,s,r,Z,ie)),se})}function Wg(e){let t=Pe(e.align,1),n=Pe(e.ascDesc,!1),o=Pe(e.alignGaps,0),s=Pe(
e.extend,!1);return(r,a,i,c)=>Fo(r,a,(f,p,h,m,b,y,v,M,N,k,C)=>{[i,c]=rl(h,i,c);let P=f.pxRound,{left:G,width:A}=r.bbox,se=xe=>P(y(xe,m,k,M)),Z=xe=>P(v(xe,b,C,N)),le=m.ori==0?_s:ws,Q={stroke:new Path2D,
fill:null,clip:null,band:null,gaps:null,flags:gs},R=Q.stroke,ie=m.dir*(m.ori==0?1:-1),z=Z(h[ie==1?i:c]),ee=se(p[ie==1?i:c]),K=ee,_e=ee;s&&t==-1&&(_e=G,le(R,_e,z)),le(R,ee,z);for(let xe=ie==1?i:c;xe>=i&&
xe<=c;xe+=ie){let Le=h[xe];if(Le==null)continue;let de=se(p[xe]),V=Z(Le);t==1?le(R,de,z):le(R,K,V),le(R,de,V),z=V,K=de}let J=K;s&&t==1&&(J=G+A,le(R,J,z));let[Ft,Je]=ci(r,a);if(f.fill!=null||Ft!=0){let xe=Q.
fill=new Path2D(R),Le=f.fillTo(r,a,f.min,f.max,Ft),de=Z(Le);le(xe,J,de),le(xe,_e,de)}if(!f.spanGaps){let xe=[];xe.push(...ui(p,h,i,c,ie,se,o));let Le=f.width*Ee/2,de=n||t==1?Le:-Le,V=n||t==-1?-Le:Le;xe.
forEach(dt=>{dt[0]+=de,dt[1]+=V}),Q.gaps=xe=f.gaps(r,a,i,c,xe),Q.clip=cl(xe,m.ori,M,N,k,C)}return Je!=0&&(Q.band=Je==2?[jn(r,a,i,c,R,-1),jn(r,a,i,c,R,1)]:jn(r,a,i,c,R,Je)),Q})}function qf(e,t,n,o,s,r,a=Fe){
if(e.length>1){let i=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let p=$t(e[c]-e[i]);p<f&&(f=p,a=$t(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function Bg(e){e=e||lr;let t=Pe(
e.size,[.6,Fe,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=be(s),a=1-t[0],i=Pe(t[1],Fe),c=Pe(t[2],1),f=Pe(e.disp,lr),p=Pe(e.each,b=>{}),{fill:h,stroke:m}=f;return(b,y,v,M)=>Fo(
b,y,(N,k,C,P,G,A,se,Z,le,Q,R)=>{let ie=N.pxRound,z=n,ee=o*Ee,K=i*Ee,_e=c*Ee,J,Ft;P.ori==0?[J,Ft]=r(b,y):[Ft,J]=r(b,y);let Je=P.dir*(P.ori==0?1:-1),xe=P.ori==0?dl:fi,Le=P.ori==0?p:(D,Ie,mt,jo,uo,yn,fo)=>{
p(D,Ie,mt,uo,jo,fo,yn)},de=Pe(b.bands,si).find(D=>D.series[0]==y),V=de!=null?de.dir:0,dt=N.fillTo(b,y,N.min,N.max,V),Ct=ie(se(dt,G,R,le)),Qe,Ne,un,zt=Q,tt=ie(N.width*Ee),wn=!1,En=null,tn=null,Un=null,
Io=null;h!=null&&(tt==0||m!=null)&&(wn=!0,En=h.values(b,y,v,M),tn=new Map,new Set(En).forEach(D=>{D!=null&&tn.set(D,new Path2D)}),tt>0&&(Un=m.values(b,y,v,M),Io=new Map,new Set(Un).forEach(D=>{D!=null&&
Io.set(D,new Path2D)})));let{x0:Wo,size:Ms}=f;if(Wo!=null&&Ms!=null){z=1,k=Wo.values(b,y,v,M),Wo.unit==2&&(k=k.map(mt=>b.posToVal(Z+mt*Q,P.key,!0)));let D=Ms.values(b,y,v,M);Ms.unit==2?Ne=D[0]*Q:Ne=A(
D[0],P,Q,Z)-A(0,P,Q,Z),zt=qf(k,C,A,P,Q,Z,zt),un=zt-Ne+ee}else zt=qf(k,C,A,P,Q,Z,zt),un=zt*a+ee,Ne=zt-un;un<1&&(un=0),tt>=Ne/2&&(tt=0),un<5&&(ie=Vf);let ir=un>0,io=zt-un-(ir?tt:0);Ne=ie(Ua(io,_e,K)),Qe=
(z==0?Ne/2:z==Je?0:Ne)-z*Je*((z==0?ee/2:0)+(ir?tt/2:0));let Et={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Bo=wn?null:new Path2D,Nn=null;if(de!=null)Nn=b.data[de.series[1]];else{let{
y0:D,y1:Ie}=f;D!=null&&Ie!=null&&(C=Ie.values(b,y,v,M),Nn=D.values(b,y,v,M))}let co=J*Ne,ae=Ft*Ne;for(let D=Je==1?v:M;D>=v&&D<=M;D+=Je){let Ie=C[D];if(Ie==null)continue;if(Nn!=null){let Dt=Nn[D]??0;if(Ie-
Dt==0)continue;Ct=se(Dt,G,R,le)}let mt=P.distr!=2||f!=null?k[D]:D,jo=A(mt,P,Q,Z),uo=se(Pe(Ie,dt),G,R,le),yn=ie(jo-Qe),fo=ie(qt(uo,Ct)),Vt=ie(_n(uo,Ct)),nn=fo-Vt;if(Ie!=null){let Dt=Ie<0?ae:co,fn=Ie<0?
co:ae;wn?(tt>0&&Un[D]!=null&&xe(Io.get(Un[D]),yn,Vt+Xt(tt/2),Ne,qt(0,nn-tt),Dt,fn),En[D]!=null&&xe(tn.get(En[D]),yn,Vt+Xt(tt/2),Ne,qt(0,nn-tt),Dt,fn)):xe(Bo,yn,Vt+Xt(tt/2),Ne,qt(0,nn-tt),Dt,fn),Le(b,y,
D,yn-tt/2,Vt,Ne+tt,nn)}}return tt>0?Et.stroke=wn?Io:Bo:wn||(Et._fill=N.width==0?N._fill:N._stroke??N._fill,Et.width=0),Et.fill=wn?tn:Bo,Et})}function jg(e,t){let n=Pe(t?.alignGaps,0);return(o,s,r,a)=>Fo(
o,s,(i,c,f,p,h,m,b,y,v,M,N)=>{[r,a]=rl(f,r,a);let k=i.pxRound,C=J=>k(m(J,p,M,y)),P=J=>k(b(J,h,N,v)),G,A,se;p.ori==0?(G=ul,se=_s,A=bd):(G=fl,se=ws,A=_d);let Z=p.dir*(p.ori==0?1:-1),le=C(c[Z==1?r:a]),Q=le,
R=[],ie=[];for(let J=Z==1?r:a;J>=r&&J<=a;J+=Z)if(f[J]!=null){let Je=c[J],xe=C(Je);R.push(Q=xe),ie.push(P(f[J]))}let z={stroke:e(R,ie,G,se,A,k),fill:null,clip:null,band:null,gaps:null,flags:gs},ee=z.stroke,
[K,_e]=ci(o,s);if(i.fill!=null||K!=0){let J=z.fill=new Path2D(ee),Ft=i.fillTo(o,s,i.min,i.max,K),Je=P(Ft);se(J,Q,Je),se(J,le,Je)}if(!i.spanGaps){let J=[];J.push(...ui(c,f,r,a,Z,C,n)),z.gaps=J=i.gaps(o,
s,r,a,J),z.clip=cl(J,p.ori,y,v,M,N)}return _e!=0&&(z.band=_e==2?[jn(o,s,r,a,ee,-1),jn(o,s,r,a,ee,1)]:jn(o,s,r,a,ee,_e)),z})}function Hg(e){return jg(zg,e)}function zg(e,t,n,o,s,r){let a=e.length;if(a<
2)return null;let i=new Path2D;if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),f=Array(a-1),p=Array(a-1),h=Array(a-1);for(let m=0;m<a-1;m++)p[m]=t[m+1]-t[m],h[m]=e[m+1]-e[m],f[m]=p[m]/h[m];c[0]=
f[0];for(let m=1;m<a-1;m++)f[m]===0||f[m-1]===0||f[m-1]>0!=f[m]>0?c[m]=0:(c[m]=3*(h[m-1]+h[m])/((2*h[m]+h[m-1])/f[m-1]+(h[m]+2*h[m-1])/f[m]),isFinite(c[m])||(c[m]=0));c[a-1]=f[a-2];for(let m=0;m<a-1;m++)
s(i,e[m]+h[m]/3,t[m]+c[m]*h[m]/3,e[m+1]-h[m]/3,t[m+1]-c[m+1]*h[m]/3,e[m+1],t[m+1])}return i}var Ka=new Set;function Ff(){for(let e of Ka)e.syncRect(!0)}bs&&(Lo(x$,ms,Ff),Lo(S$,ms,Ff,!0),Lo(nl,ms,()=>{
xt.pxRatio=Ee}));var Vg=vd(),Ug=wd();function Df(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>Ya(r,a,t,n))}function Gg(e,t){return e.map((n,o)=>o==0?{}:ft({},
t,n))}function Ya(e,t,n,o){return ft({},t==0?n:o,e)}function kd(e,t,n){return t==null?hs:[t,n]}var Jg=kd;function Qg(e,t,n){return t==null?hs:ol(t,n,ni,!0)}function xd(e,t,n,o){return t==null?hs:ll(t,
n,e.scales[o].log,!1)}var Kg=xd;function Sd(e,t,n,o){return t==null?hs:ti(t,n,e.scales[o].log,!1)}var Yg=Sd;function Zg(e,t,n,o,s){let r=qt($f(e),$f(t)),a=t-e,i=bn(s/o*a,n);do{let c=n[i],f=o*c/a;if(f>=
s&&r+(c<5?ao.get(c):0)<=17)return[c,f]}while(++i<n.length);return[0,0]}function If(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=ht((n=+s)*Ee))+"px"),[e,t,n]}function Xg(e){e.show&&[e.font,e.labelFont].
forEach(t=>{let n=De(t[2]*Ee,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function xt(e,t,n){let o={mode:Pe(e.mode,1)},s=o.mode;function r(u,d,$,g){let _=d.valToPct(u);return g+$*(d.dir==-1?1-_:_)}
function a(u,d,$,g){let _=d.valToPct(u);return g+$*(d.dir==-1?_:1-_)}function i(u,d,$,g){return d.ori==0?r(u,d,$,g):a(u,d,$,g)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let f=o.root=an(l$);if(e.
id!=null&&(f.id=e.id),Zt(f,e.class),e.title){let u=an(c$,f);u.textContent=e.title}let p=gn("canvas"),h=o.ctx=p.getContext("2d"),m=an(u$,f);Lo("click",m,u=>{u.target===y&&(je!=Xo||Ke!=es)&&Tt.click(o,u)},
!0);let b=o.under=an(f$,m);m.appendChild(p);let y=o.over=an(d$,m);e=$s(e);let v=+Pe(e.pxAlign,1),M=Lf(v);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let N=e.ms||.001,k=o.series=s==1?Df(e.
series||[],Of,Rf,!1):Gg(e.series||[null],Nf),C=o.axes=Df(e.axes||[],Mf,Cf,!0),P=o.scales={},G=o.bands=e.bands||[];G.forEach(u=>{u.fill=be(u.fill||null),u.dir=Pe(u.dir,-1)});let A=s==2?k[1].facets[0].scale:
k[0].scale,se={axes:op,series:Zm},Z=(e.drawOrder||["axes","series"]).map(u=>se[u]);function le(u){let d=u.distr==3?$=>Bn($>0?$:u.clamp(o,$,u.min,u.max,u.key)):u.distr==4?$=>Da($,u.asinh):u.distr==100?
$=>u.fwd($):$=>$;return $=>{let g=d($),{_min:_,_max:w}=u,x=w-_;return(g-_)/x}}function Q(u){let d=P[u];if(d==null){let $=(e.scales||lr)[u]||lr;if($.from!=null){Q($.from);let g=ft({},P[$.from],$,{key:u});
g.valToPct=le(g),P[u]=g}else{d=P[u]=ft({},u==A?md:Lg,$),d.key=u;let g=d.time,_=d.range,w=lo(_);if((u!=A||s==2&&!g)&&(w&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?mf:{mode:1,hard:_[0],soft:_[0]},max:_[1]==
null?mf:{mode:1,hard:_[1],soft:_[1]}},w=!1),!w&&il(_))){let x=_;_=(T,E,L)=>E==null?hs:ol(E,L,x)}d.range=be(_||(g?Jg:u==A?d.distr==3?Kg:d.distr==4?Yg:kd:d.distr==3?xd:d.distr==4?Sd:Qg)),d.auto=be(w?!1:
d.auto),d.clamp=be(d.clamp||Ag),d._min=d._max=null,d.valToPct=le(d)}}}Q("x"),Q("y"),s==1&&k.forEach(u=>{Q(u.scale)}),C.forEach(u=>{Q(u.scale)});for(let u in e.scales)Q(u);let R=P[A],ie=R.distr,z,ee;R.
ori==0?(Zt(f,a$),z=r,ee=a):(Zt(f,i$),z=a,ee=r);let K={};for(let u in P){let d=P[u];(d.min!=null||d.max!=null)&&(K[u]={min:d.min,max:d.max},d.min=d.max=null)}let _e=e.tzDate||(u=>new Date(ht(u/N))),J=e.
fmtDate||ri,Ft=N==1?ag(_e):ug(_e),Je=xf(_e,kf(N==1?lg:cg,J)),xe=Tf(_e,Sf(dg,J)),Le=[],de=o.legend=ft({},hg,e.legend),V=o.cursor=ft({},yg,{drag:{y:s==2}},e.cursor),dt=de.show,Ct=V.show,Qe=de.markers;de.
idxs=Le,Qe.width=be(Qe.width),Qe.dash=be(Qe.dash),Qe.stroke=be(Qe.stroke),Qe.fill=be(Qe.fill);let Ne,un,zt,tt=[],wn=[],En,tn=!1,Un={};if(de.live){let u=k[1]?k[1].values:null;tn=u!=null,En=tn?u(o,1,0):
{_:0};for(let d in En)Un[d]=Xa}if(dt)if(Ne=gn("table",b$,f),zt=gn("tbody",null,Ne),de.mount(o,Ne),tn){un=gn("thead",null,Ne,zt);let u=gn("tr",null,un);gn("th",null,u);for(var Io in En)gn("th",Xu,u).textContent=
Io}else Zt(Ne,w$),de.live&&Zt(Ne,_$);let Wo={show:!0},Ms={show:!1};function ir(u,d){if(d==0&&(tn||!de.live||s==2))return hs;let $=[],g=gn("tr",y$,zt,zt.childNodes[d]);Zt(g,u.class),u.show||Zt(g,Ao);let _=gn(
"th",null,g);if(Qe.show){let T=an(v$,_);if(d>0){let E=Qe.width(o,d);E&&(T.style.border=E+"px "+Qe.dash(o,d)+" "+Qe.stroke(o,d)),T.style.background=Qe.fill(o,d)}}let w=an(Xu,_);u.label instanceof HTMLElement?
w.appendChild(u.label):w.textContent=u.label,d>0&&(Qe.show||(w.style.color=u.width>0?Qe.stroke(o,d):Qe.fill(o,d)),Et("click",_,T=>{if(V._lock)return;po(T);let E=k.indexOf(u);if((T.ctrlKey||T.metaKey)!=
de.isolate){let L=k.some((F,I)=>I>0&&I!=E&&F.show);k.forEach((F,I)=>{I>0&&kn(I,L?I==E?Wo:Ms:Wo,!0,ut.setSeries)})}else kn(E,{show:!u.show},!0,ut.setSeries)},!1),zo&&Et(of,_,T=>{V._lock||(po(T),kn(k.indexOf(
u),ns,!0,ut.setSeries))},!1));for(var x in En){let T=gn("td",k$,g);T.textContent="--",$.push(T)}return[g,$]}let io=new Map;function Et(u,d,$,g=!0){let _=io.get(d)||{},w=V.bind[u](o,d,$,g);w&&(Lo(u,d,_[u]=
w),io.set(d,_))}function Bo(u,d,$){let g=io.get(d)||{};for(let _ in g)(u==null||_==u)&&(Va(_,d,g[_]),delete g[_]);u==null&&io.delete(d)}let Nn=0,co=0,ae=0,D=0,Ie=0,mt=0,jo=Ie,uo=mt,yn=ae,fo=D,Vt=0,nn=0,
Dt=0,fn=0;o.bbox={};let bl=!1,cr=!1,Ho=!1,mo=!1,ur=!1,on=!1;function _l(u,d,$){($||u!=o.width||d!=o.height)&&vi(u,d),Qo(!1),Ho=!0,cr=!0,Ko()}function vi(u,d){o.width=Nn=ae=u,o.height=co=D=d,Ie=mt=0,Vm(),
Um();let $=o.bbox;Vt=$.left=No(Ie*Ee,.5),nn=$.top=No(mt*Ee,.5),Dt=$.width=No(ae*Ee,.5),fn=$.height=No(D*Ee,.5)}let jm=3;function Hm(){let u=!1,d=0;for(;!u;){d++;let $=tp(d),g=np(d);u=d==jm||$&&g,u||(vi(
o.width,o.height),cr=!0)}}function zm({width:u,height:d}){_l(u,d)}o.setSize=zm;function Vm(){let u=!1,d=!1,$=!1,g=!1;C.forEach((_,w)=>{if(_.show&&_._show){let{side:x,_size:T}=_,E=x%2,L=_.label!=null?_.
labelSize:0,F=T+L;F>0&&(E?(ae-=F,x==3?(Ie+=F,g=!0):$=!0):(D-=F,x==0?(mt+=F,u=!0):d=!0))}}),ho[0]=u,ho[1]=$,ho[2]=d,ho[3]=g,ae-=Gn[1]+Gn[3],Ie+=Gn[3],D-=Gn[2]+Gn[0],mt+=Gn[0]}function Um(){let u=Ie+ae,
d=mt+D,$=Ie,g=mt;function _(w,x){switch(w){case 1:return u+=x,u-x;case 2:return d+=x,d-x;case 3:return $-=x,$+x;case 0:return g-=x,g+x}}C.forEach((w,x)=>{if(w.show&&w._show){let T=w.side;w._pos=_(T,w.
_size),w.label!=null&&(w._lpos=_(T,w.labelSize))}})}if(V.dataIdx==null){let u=V.hover,d=u.skip=new Set(u.skip??[]);d.add(void 0);let $=u.prox=be(u.prox),g=u.bias??=0;V.dataIdx=(_,w,x,T)=>{if(w==0)return x;
let E=x,L=$(_,w,x,T)??Fe,F=L>=0&&L<Fe,I=R.ori==0?ae:D,te=V.left,Ce=t[0],Se=t[w];if(d.has(Se[x])){E=null;let he=null,X=null,U;if(g==0||g==-1)for(U=x;he==null&&U-- >0;)d.has(Se[U])||(he=U);if(g==0||g==1)
for(U=x;X==null&&U++<Se.length;)d.has(Se[U])||(X=U);if(he!=null||X!=null)if(F){let ze=he==null?-1/0:z(Ce[he],R,I,0),ot=X==null?1/0:z(Ce[X],R,I,0),vt=te-ze,qe=ot-te;vt<=qe?vt<=L&&(E=he):qe<=L&&(E=X)}else
E=X==null?he:he==null?X:x-he<=X-x?he:X}else F&&$t(te-z(Ce[x],R,I,0))>L&&(E=null);return E}}let po=u=>{V.event=u};V.idxs=Le,V._lock=!1;let Mt=V.points;Mt.show=be(Mt.show),Mt.size=be(Mt.size),Mt.stroke=
be(Mt.stroke),Mt.width=be(Mt.width),Mt.fill=be(Mt.fill);let vn=o.focus=ft({},e.focus||{alpha:.3},V.focus),zo=vn.prox>=0,Vo=zo&&Mt.one,sn=[],Uo=[],Go=[];function ki(u,d){let $=Mt.show(o,d);if($ instanceof
HTMLElement)return Zt($,g$),Zt($,u.class),Pn($,-10,-10,ae,D),y.insertBefore($,sn[d]),$}function xi(u,d){if(s==1||d>0){let $=s==1&&P[u.scale].time,g=u.value;u.value=$?_f(g)?Tf(_e,Sf(g,J)):g||xe:g||Eg,u.
label=u.label||($?kg:vg)}if(Vo||d>0){u.width=u.width==null?1:u.width,u.paths=u.paths||Vg||L$,u.fillTo=be(u.fillTo||qg),u.pxAlign=+Pe(u.pxAlign,v),u.pxRound=Lf(u.pxAlign),u.stroke=be(u.stroke||null),u.
fill=be(u.fill||null),u._stroke=u._fill=u._paths=u._focus=null;let $=Ng(qt(1,u.width),1),g=u.points=ft({},{size:$,width:qt(1,$*.2),stroke:u.stroke,space:$*2,paths:Ug,_stroke:null,_fill:null},u.points);
g.show=be(g.show),g.filter=be(g.filter),g.fill=be(g.fill),g.stroke=be(g.stroke),g.paths=be(g.paths),g.pxAlign=u.pxAlign}if(dt){let $=ir(u,d);tt.splice(d,0,$[0]),wn.splice(d,0,$[1]),de.values.push(null)}
if(Ct){Le.splice(d,0,null);let $=null;Vo?d==0&&($=ki(u,d)):d>0&&($=ki(u,d)),sn.splice(d,0,$),Uo.splice(d,0,0),Go.splice(d,0,0)}yt("addSeries",d)}function Gm(u,d){d=d??k.length,u=s==1?Ya(u,d,Of,Rf):Ya(
u,d,{},Nf),k.splice(d,0,u),xi(k[d],d)}o.addSeries=Gm;function Jm(u){if(k.splice(u,1),dt){de.values.splice(u,1),wn.splice(u,1);let d=tt.splice(u,1)[0];Bo(null,d.firstChild),d.remove()}Ct&&(Le.splice(u,
1),sn.splice(u,1)[0].remove(),Uo.splice(u,1),Go.splice(u,1)),yt("delSeries",u)}o.delSeries=Jm;let ho=[!1,!1,!1,!1];function Qm(u,d){if(u._show=u.show,u.show){let $=u.side%2,g=P[u.scale];g==null&&(u.scale=
$?k[1].scale:A,g=P[u.scale]);let _=g.time;u.size=be(u.size),u.space=be(u.space),u.rotate=be(u.rotate),lo(u.incrs)&&u.incrs.forEach(x=>{!ao.has(x)&&ao.set(x,Jf(x))}),u.incrs=be(u.incrs||(g.distr==2?og:
_?N==1?rg:ig:Ro)),u.splits=be(u.splits||(_&&g.distr==1?Ft:g.distr==3?Ga:g.distr==4?Tg:Sg)),u.stroke=be(u.stroke),u.grid.stroke=be(u.grid.stroke),u.ticks.stroke=be(u.ticks.stroke),u.border.stroke=be(u.
border.stroke);let w=u.values;u.values=lo(w)&&!lo(w[0])?be(w):_?lo(w)?xf(_e,kf(w,J)):_f(w)?fg(_e,w):w||Je:w||xg,u.filter=be(u.filter||(g.distr>=3&&g.log==10?Pg:g.distr==3&&g.log==2?Cg:Uf)),u.font=If(u.
font),u.labelFont=If(u.labelFont),u._size=u.size(o,null,d,0),u._space=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&(ho[d]=!0,u._el=an(m$,m))}}function Os(u,d,$,g){let[_,w,x,T]=$,E=d%
2,L=0;return E==0&&(T||w)&&(L=d==0&&!_||d==2&&!x?ht(Mf.size/3):0),E==1&&(_||x)&&(L=d==1&&!w||d==3&&!T?ht(Cf.size/2):0),L}let Si=o.padding=(e.padding||[Os,Os,Os,Os]).map(u=>be(Pe(u,Os))),Gn=o._padding=
Si.map((u,d)=>u(o,d,ho,0)),St,gt=null,bt=null,fr=s==1?k[0].idxs:null,dn=null,Ps=!1;function Ti(u,d){if(t=u??[],o.data=o._data=t,s==2){St=0;for(let $=1;$<k.length;$++)St+=t[$][0].length}else{t.length==
0&&(o.data=o._data=t=[[]]),dn=t[0],St=dn.length;let $=t;if(ie==2){$=t.slice();let g=$[0]=Array(St);for(let _=0;_<St;_++)g[_]=_}o._data=t=$}if(Qo(!0),yt("setData"),ie==2&&(Ho=!0),d!==!1){let $=R;$.auto(
o,Ps)?wl():Qn(A,$.min,$.max),mo=mo||V.left>=0,on=!0,Ko()}}o.setData=Ti;function wl(){Ps=!0;let u,d;s==1&&(St>0?(gt=fr[0]=0,bt=fr[1]=St-1,u=t[0][gt],d=t[0][bt],ie==2?(u=gt,d=bt):u==d&&(ie==3?[u,d]=ll(u,
u,R.log,!1):ie==4?[u,d]=ti(u,u,R.log,!1):R.time?d=u+ht(86400/N):[u,d]=ol(u,d,ni,!0))):(gt=fr[0]=u=null,bt=fr[1]=d=null)),Qn(A,u,d)}let dr,Jo,yl,vl,kl,xl,Sl,Tl,Ml,It;function Mi(u,d,$,g,_,w){u??=tf,$??=
si,g??="butt",_??=tf,w??="round",u!=dr&&(h.strokeStyle=dr=u),_!=Jo&&(h.fillStyle=Jo=_),d!=yl&&(h.lineWidth=yl=d),w!=kl&&(h.lineJoin=kl=w),g!=xl&&(h.lineCap=xl=g),$!=vl&&h.setLineDash(vl=$)}function Oi(u,d,$,g){
d!=Jo&&(h.fillStyle=Jo=d),u!=Sl&&(h.font=Sl=u),$!=Tl&&(h.textAlign=Tl=$),g!=Ml&&(h.textBaseline=Ml=g)}function Ol(u,d,$,g,_=0){if(g.length>0&&u.auto(o,Ps)&&(d==null||d.min==null)){let w=Pe(gt,0),x=Pe(
bt,g.length-1),T=$.min==null?P$(g,w,x,_,u.distr==3):[$.min,$.max];u.min=_n(u.min,$.min=T[0]),u.max=qt(u.max,$.max=T[1])}}let Pi={min:null,max:null};function Km(){for(let g in P){let _=P[g];K[g]==null&&
(_.min==null||K[A]!=null&&_.auto(o,Ps))&&(K[g]=Pi)}for(let g in P){let _=P[g];K[g]==null&&_.from!=null&&K[_.from]!=null&&(K[g]=Pi)}K[A]!=null&&Qo(!0);let u={};for(let g in K){let _=K[g];if(_!=null){let w=u[g]=
$s(P[g],D$);if(_.min!=null)ft(w,_);else if(g!=A||s==2)if(St==0&&w.from==null){let x=w.range(o,null,null,g);w.min=x[0],w.max=x[1]}else w.min=Fe,w.max=-Fe}}if(St>0){k.forEach((g,_)=>{if(s==1){let w=g.scale,
x=K[w];if(x==null)return;let T=u[w];if(_==0){let E=T.range(o,T.min,T.max,w);T.min=E[0],T.max=E[1],gt=bn(T.min,t[0]),bt=bn(T.max,t[0]),bt-gt>1&&(t[0][gt]<T.min&&gt++,t[0][bt]>T.max&&bt--),g.min=dn[gt],
g.max=dn[bt]}else g.show&&g.auto&&Ol(T,x,g,t[_],g.sorted);g.idxs[0]=gt,g.idxs[1]=bt}else if(_>0&&g.show&&g.auto){let[w,x]=g.facets,T=w.scale,E=x.scale,[L,F]=t[_],I=u[T],te=u[E];I!=null&&Ol(I,K[T],w,L,
w.sorted),te!=null&&Ol(te,K[E],x,F,x.sorted),g.min=x.min,g.max=x.max}});for(let g in u){let _=u[g],w=K[g];if(_.from==null&&(w==null||w.min==null)){let x=_.range(o,_.min==Fe?null:_.min,_.max==-Fe?null:
_.max,g);_.min=x[0],_.max=x[1]}}}for(let g in u){let _=u[g];if(_.from!=null){let w=u[_.from];if(w.min==null)_.min=_.max=null;else{let x=_.range(o,w.min,w.max,g);_.min=x[0],_.max=x[1]}}}let d={},$=!1;for(let g in u){
let _=u[g],w=P[g];if(w.min!=_.min||w.max!=_.max){w.min=_.min,w.max=_.max;let x=w.distr;w._min=x==3?Bn(w.min):x==4?Da(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?Bn(w.max):x==4?Da(w.max,w.asinh):
x==100?w.fwd(w.max):w.max,d[g]=$=!0}}if($){k.forEach((g,_)=>{s==2?_>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=null)});for(let g in d)Ho=!0,yt("setScale",g);Ct&&V.left>=0&&(mo=on=!0)}for(let g in K)
K[g]=null}function Ym(u){let d=Ua(gt-1,0,St-1),$=Ua(bt+1,0,St-1);for(;u[d]==null&&d>0;)d--;for(;u[$]==null&&$<St-1;)$++;return[d,$]}function Zm(){if(St>0){let u=k.some(d=>d._focus)&&It!=vn.alpha;u&&(h.
globalAlpha=It=vn.alpha),k.forEach((d,$)=>{if($>0&&d.show&&(Ci($,!1),Ci($,!0),d._paths==null)){let g=It;It!=d.alpha&&(h.globalAlpha=It=d.alpha);let _=s==2?[0,t[$][0].length-1]:Ym(t[$]);d._paths=d.paths(
o,$,_[0],_[1]),It!=g&&(h.globalAlpha=It=g)}}),k.forEach((d,$)=>{if($>0&&d.show){let g=It;It!=d.alpha&&(h.globalAlpha=It=d.alpha),d._paths!=null&&Ei($,!1);{let _=d._paths!=null?d._paths.gaps:null,w=d.points.
show(o,$,gt,bt,_),x=d.points.filter(o,$,w,_);(w||x)&&(d.points._paths=d.points.paths(o,$,gt,bt,x),Ei($,!0))}It!=g&&(h.globalAlpha=It=g),yt("drawSeries",$)}}),u&&(h.globalAlpha=It=1)}}function Ci(u,d){
let $=d?k[u].points:k[u];$._stroke=$.stroke(o,u),$._fill=$.fill(o,u)}function Ei(u,d){let $=d?k[u].points:k[u],{stroke:g,fill:_,clip:w,flags:x,_stroke:T=$._stroke,_fill:E=$._fill,_width:L=$.width}=$._paths;
L=De(L*Ee,3);let F=null,I=L%2/2;d&&E==null&&(E=L>0?"#fff":T);let te=$.pxAlign==1&&I>0;if(te&&h.translate(I,I),!d){let Ce=Vt-L/2,Se=nn-L/2,he=Dt+L,X=fn+L;F=new Path2D,F.rect(Ce,Se,he,X)}d?Pl(T,L,$.dash,
$.cap,E,g,_,x,w):Xm(u,T,L,$.dash,$.cap,E,g,_,x,F,w),te&&h.translate(-I,-I)}function Xm(u,d,$,g,_,w,x,T,E,L,F){let I=!1;E!=0&&G.forEach((te,Ce)=>{if(te.series[0]==u){let Se=k[te.series[1]],he=t[te.series[1]],
X=(Se._paths||lr).band;lo(X)&&(X=te.dir==1?X[0]:X[1]);let U,ze=null;Se.show&&X&&E$(he,gt,bt)?(ze=te.fill(o,Ce)||w,U=Se._paths.clip):X=null,Pl(d,$,g,_,ze,x,T,E,L,F,U,X),I=!0}}),I||Pl(d,$,g,_,w,x,T,E,L,
F)}let Ni=gs|Qa;function Pl(u,d,$,g,_,w,x,T,E,L,F,I){Mi(u,d,$,g,_),(E||L||I)&&(h.save(),E&&h.clip(E),L&&h.clip(L)),I?(T&Ni)==Ni?(h.clip(I),F&&h.clip(F),pr(_,x),mr(u,w,d)):T&Qa?(pr(_,x),h.clip(I),mr(u,
w,d)):T&gs&&(h.save(),h.clip(I),F&&h.clip(F),pr(_,x),h.restore(),mr(u,w,d)):(pr(_,x),mr(u,w,d)),(E||L||I)&&h.restore()}function mr(u,d,$){$>0&&(d instanceof Map?d.forEach((g,_)=>{h.strokeStyle=dr=_,h.
stroke(g)}):d!=null&&u&&h.stroke(d))}function pr(u,d){d instanceof Map?d.forEach(($,g)=>{h.fillStyle=Jo=g,h.fill($)}):d!=null&&u&&h.fill(d)}function ep(u,d,$,g){let _=C[u],w;if(g<=0)w=[0,0];else{let x=_.
_space=_.space(o,u,d,$,g),T=_._incrs=_.incrs(o,u,d,$,g,x);w=Zg(d,$,T,g,x)}return _._found=w}function Cl(u,d,$,g,_,w,x,T,E,L){let F=x%2/2;v==1&&h.translate(F,F),Mi(T,x,E,L,T),h.beginPath();let I,te,Ce,
Se,he=_+(g==0||g==3?-w:w);$==0?(te=_,Se=he):(I=_,Ce=he);for(let X=0;X<u.length;X++)d[X]!=null&&($==0?I=Ce=u[X]:te=Se=u[X],h.moveTo(I,te),h.lineTo(Ce,Se));h.stroke(),v==1&&h.translate(-F,-F)}function tp(u){
let d=!0;return C.forEach(($,g)=>{if(!$.show)return;let _=P[$.scale];if(_.min==null){$._show&&(d=!1,$._show=!1,Qo(!1));return}else $._show||(d=!1,$._show=!0,Qo(!1));let w=$.side,x=w%2,{min:T,max:E}=_,
[L,F]=ep(g,T,E,x==0?ae:D);if(F==0)return;let I=_.distr==2,te=$._splits=$.splits(o,g,T,E,L,F,I),Ce=_.distr==2?te.map(U=>dn[U]):te,Se=_.distr==2?dn[te[1]]-dn[te[0]]:L,he=$._values=$.values(o,$.filter(o,
Ce,g,F,Se),g,F,Se);$._rotate=w==2?$.rotate(o,he,g,F):0;let X=$._size;$._size=cn($.size(o,he,g,u)),X!=null&&$._size!=X&&(d=!1)}),d}function np(u){let d=!0;return Si.forEach(($,g)=>{let _=$(o,g,ho,u);_!=
Gn[g]&&(d=!1),Gn[g]=_}),d}function op(){for(let u=0;u<C.length;u++){let d=C[u];if(!d.show||!d._show)continue;let $=d.side,g=$%2,_,w,x=d.stroke(o,u),T=$==0||$==3?-1:1,[E,L]=d._found;if(d.label!=null){let Rt=d.
labelGap*T,Jt=ht((d._lpos+Rt)*Ee);Oi(d.labelFont[0],x,"center",$==2?"top":ef),h.save(),g==1?(_=w=0,h.translate(Jt,ht(nn+fn/2)),h.rotate(($==3?-tl:tl)/2)):(_=ht(Vt+Dt/2),w=Jt);let bo=zf(d.label)?d.label(
o,u,E,L):d.label;h.fillText(bo,_,w),h.restore()}if(L==0)continue;let F=P[d.scale],I=g==0?Dt:fn,te=g==0?Vt:nn,Ce=d._splits,Se=F.distr==2?Ce.map(Rt=>dn[Rt]):Ce,he=F.distr==2?dn[Ce[1]]-dn[Ce[0]]:E,X=d.ticks,
U=d.border,ze=X.show?X.size:0,ot=ht(ze*Ee),vt=ht((d.alignTo==2?d._size-ze-d.gap:d.gap)*Ee),qe=d._rotate*-tl/180,st=M(d._pos*Ee),Ut=(ot+vt)*T,Nt=st+Ut;w=g==0?Nt:0,_=g==1?Nt:0;let rn=d.font[0],mn=d.align==
1?fs:d.align==2?La:qe>0?fs:qe<0?La:g==0?"center":$==3?La:fs,Sn=qe||g==1?"middle":$==2?"top":ef;Oi(rn,x,mn,Sn);let Gt=d.font[1]*d.lineGap,ln=Ce.map(Rt=>M(i(Rt,F,I,te))),pn=d._values;for(let Rt=0;Rt<pn.
length;Rt++){let Jt=pn[Rt];if(Jt!=null){g==0?_=ln[Rt]:w=ln[Rt],Jt=""+Jt;let bo=Jt.indexOf(`
`)==-1?[Jt]:Jt.split(/\n/gm);for(let At=0;At<bo.length;At++){let Yi=bo[At];qe?(h.save(),h.translate(_,w+At*Gt),h.rotate(qe),h.fillText(Yi,0,0),h.restore()):h.fillText(Yi,_,w+At*Gt)}}}X.show&&Cl(ln,X.filter(
o,Se,u,L,he),g,$,st,ot,De(X.width*Ee,3),X.stroke(o,u),X.dash,X.cap);let Tn=d.grid;Tn.show&&Cl(ln,Tn.filter(o,Se,u,L,he),g,g==0?2:1,g==0?nn:Vt,g==0?fn:Dt,De(Tn.width*Ee,3),Tn.stroke(o,u),Tn.dash,Tn.cap),
U.show&&Cl([st],[1],g==0?1:0,g==0?1:2,g==1?nn:Vt,g==1?fn:Dt,De(U.width*Ee,3),U.stroke(o,u),U.dash,U.cap)}yt("drawAxes")}function Qo(u){k.forEach((d,$)=>{$>0&&(d._paths=null,u&&(s==1?(d.min=null,d.max=
null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let hr=!1,El=!1,Cs=[];function sp(){El=!1;for(let u=0;u<Cs.length;u++)yt(...Cs[u]);Cs.length=0}function Ko(){hr||(V$(Ri),hr=!0)}function rp(u,d=!1){
hr=!0,El=d,u(o),Ri(),d&&Cs.length>0&&queueMicrotask(sp)}o.batch=rp;function Ri(){if(bl&&(Km(),bl=!1),Ho&&(Hm(),Ho=!1),cr){if(Ge(b,fs,Ie),Ge(b,"top",mt),Ge(b,nr,ae),Ge(b,or,D),Ge(y,fs,Ie),Ge(y,"top",mt),
Ge(y,nr,ae),Ge(y,or,D),Ge(m,nr,Nn),Ge(m,or,co),p.width=ht(Nn*Ee),p.height=ht(co*Ee),C.forEach(({_el:u,_show:d,_size:$,_pos:g,side:_})=>{if(u!=null)if(d){let w=_===3||_===0?$:0,x=_%2==1;Ge(u,x?"left":"\
top",g-w),Ge(u,x?"width":"height",$),Ge(u,x?"top":"left",x?mt:Ie),Ge(u,x?"height":"width",x?D:ae),za(u,Ao)}else Zt(u,Ao)}),dr=Jo=yl=kl=xl=Sl=Tl=Ml=vl=null,It=1,Rs(!0),Ie!=jo||mt!=uo||ae!=yn||D!=fo){Qo(
!1);let u=ae/yn,d=D/fo;if(Ct&&!mo&&V.left>=0){V.left*=u,V.top*=d,Yo&&Pn(Yo,ht(V.left),0,ae,D),Zo&&Pn(Zo,0,ht(V.top),ae,D);for(let $=0;$<sn.length;$++){let g=sn[$];g!=null&&(Uo[$]*=u,Go[$]*=d,Pn(g,cn(Uo[$]),
cn(Go[$]),ae,D))}}if(He.show&&!ur&&He.left>=0&&He.width>0){He.left*=u,He.width*=u,He.top*=d,He.height*=d;for(let $ in Fl)Ge(ts,$,He[$])}jo=Ie,uo=mt,yn=ae,fo=D}yt("setSize"),cr=!1}Nn>0&&co>0&&(h.clearRect(
0,0,p.width,p.height),yt("drawClear"),Z.forEach(u=>u()),yt("draw")),He.show&&ur&&($r(He),ur=!1),Ct&&mo&&(go(null,!0,!1),mo=!1),de.show&&de.live&&on&&(Ll(),on=!1),c||(c=!0,o.status=1,yt("ready")),Ps=!1,
hr=!1}o.redraw=(u,d)=>{Ho=d||!1,u!==!1?Qn(A,R.min,R.max):Ko()};function Nl(u,d){let $=P[u];if($.from==null){if(St==0){let g=$.range(o,d.min,d.max,u);d.min=g[0],d.max=g[1]}if(d.min>d.max){let g=d.min;d.
min=d.max,d.max=g}if(St>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;u==A&&$.distr==2&&St>0&&(d.min=bn(d.min,t[0]),d.max=bn(d.max,t[0]),d.min==d.max&&d.max++),K[u]=d,bl=!0,Ko()}}o.setScale=Nl;
let Rl,Al,Yo,Zo,Ai,Li,Xo,es,qi,Fi,je,Ke,Jn=!1,Tt=V.drag,_t=Tt.x,wt=Tt.y;Ct&&(V.x&&(Rl=an(h$,y)),V.y&&(Al=an($$,y)),R.ori==0?(Yo=Rl,Zo=Al):(Yo=Al,Zo=Rl),je=V.left,Ke=V.top);let He=o.select=ft({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),ts=He.show?an(p$,He.over?y:b):null;function $r(u,d){if(He.show){for(let $ in u)He[$]=u[$],$ in Fl&&Ge(ts,$,u[$]);d!==!1&&yt("setSelect")}}o.setSelect=$r;
function lp(u){if(k[u].show)dt&&za(tt[u],Ao);else if(dt&&Zt(tt[u],Ao),Ct){let $=Vo?sn[0]:sn[u];$!=null&&Pn($,-10,-10,ae,D)}}function Qn(u,d,$){Nl(u,{min:d,max:$})}function kn(u,d,$,g){d.focus!=null&&fp(
u),d.show!=null&&k.forEach((_,w)=>{w>0&&(u==w||u==null)&&(_.show=d.show,lp(w),s==2?(Qn(_.facets[0].scale,null,null),Qn(_.facets[1].scale,null,null)):Qn(_.scale,null,null),Ko())}),$!==!1&&yt("setSeries",
u,d),g&&As("setSeries",o,u,d)}o.setSeries=kn;function ap(u,d){ft(G[u],d)}function ip(u,d){u.fill=be(u.fill||null),u.dir=Pe(u.dir,-1),d=d??G.length,G.splice(d,0,u)}function cp(u){u==null?G.length=0:G.splice(
u,1)}o.addBand=ip,o.setBand=ap,o.delBand=cp;function up(u,d){k[u].alpha=d,Ct&&sn[u]!=null&&(sn[u].style.opacity=d),dt&&tt[u]&&(tt[u].style.opacity=d)}let Rn,Kn,$o,ns={focus:!0};function fp(u){if(u!=$o){
let d=u==null,$=vn.alpha!=1;k.forEach((g,_)=>{if(s==1||_>0){let w=d||_==0||_==u;g._focus=d?null:w,$&&up(_,w?1:vn.alpha)}}),$o=u,$&&Ko()}}dt&&zo&&Et(sf,Ne,u=>{V._lock||(po(u),$o!=null&&kn(null,ns,!0,ut.
setSeries))});function xn(u,d,$){let g=P[d];$&&(u=u/Ee-(g.ori==1?mt:Ie));let _=ae;g.ori==1&&(_=D,u=_-u),g.dir==-1&&(u=_-u);let w=g._min,x=g._max,T=u/_,E=w+(x-w)*T,L=g.distr;return L==3?ps(10,E):L==4?R$(
E,g.asinh):L==100?g.bwd(E):E}function dp(u,d){let $=xn(u,A,d);return bn($,t[0],gt,bt)}o.valToIdx=u=>bn(u,t[0]),o.posToIdx=dp,o.posToVal=xn,o.valToPos=(u,d,$)=>P[d].ori==0?r(u,P[d],$?Dt:ae,$?Vt:0):a(u,
P[d],$?fn:D,$?nn:0),o.setCursor=(u,d,$)=>{je=u.left,Ke=u.top,go(null,d,$)};function Di(u,d){Ge(ts,fs,He.left=u),Ge(ts,nr,He.width=d)}function Ii(u,d){Ge(ts,"top",He.top=u),Ge(ts,or,He.height=d)}let Es=R.
ori==0?Di:Ii,Ns=R.ori==1?Di:Ii;function mp(){if(dt&&de.live)for(let u=s==2?1:0;u<k.length;u++){if(u==0&&tn)continue;let d=de.values[u],$=0;for(let g in d)wn[u][$++].firstChild.nodeValue=d[g]}}function Ll(u,d){
if(u!=null&&(u.idxs?u.idxs.forEach(($,g)=>{Le[g]=$}):F$(u.idx)||Le.fill(u.idx),de.idx=Le[0]),dt&&de.live){for(let $=0;$<k.length;$++)($>0||s==1&&!tn)&&pp($,Le[$]);mp()}on=!1,d!==!1&&yt("setLegend")}o.
setLegend=Ll;function pp(u,d){let $=k[u],g=u==0&&ie==2?dn:t[u],_;tn?_=$.values(o,u,d)??Un:(_=$.value(o,d==null?null:g[d],u,d),_=_==null?Un:{_}),de.values[u]=_}function go(u,d,$){qi=je,Fi=Ke,[je,Ke]=V.
move(o,je,Ke),V.left=je,V.top=Ke,Ct&&(Yo&&Pn(Yo,ht(je),0,ae,D),Zo&&Pn(Zo,0,ht(Ke),ae,D));let g,_=gt>bt;Rn=Fe,Kn=null;let w=R.ori==0?ae:D,x=R.ori==1?ae:D;if(je<0||St==0||_){g=V.idx=null;for(let T=0;T<k.
length;T++){let E=sn[T];E!=null&&Pn(E,-10,-10,ae,D)}zo&&kn(null,ns,!0,u==null&&ut.setSeries),de.live&&(Le.fill(g),on=!0)}else{let T,E,L;s==1&&(T=R.ori==0?je:Ke,E=xn(T,A),g=V.idx=bn(E,t[0],gt,bt),L=z(t[0][g],
R,w,0));let F=-10,I=-10,te=0,Ce=0,Se=!0,he="",X="";for(let U=s==2?1:0;U<k.length;U++){let ze=k[U],ot=Le[U],vt=ot==null?null:s==1?t[U][ot]:t[U][1][ot],qe=V.dataIdx(o,U,g,E),st=qe==null?null:s==1?t[U][qe]:
t[U][1][qe];if(on=on||st!=vt||qe!=ot,Le[U]=qe,U>0&&ze.show){let Ut=qe==null?-10:qe==g?L:z(s==1?t[0][qe]:t[U][0][qe],R,w,0),Nt=st==null?-10:ee(st,s==1?P[ze.scale]:P[ze.facets[1].scale],x,0);if(zo&&st!=
null){let rn=R.ori==1?je:Ke,mn=$t(vn.dist(o,U,qe,Nt,rn));if(mn<Rn){let Sn=vn.bias;if(Sn!=0){let Gt=xn(rn,ze.scale),ln=st>=0?1:-1,pn=Gt>=0?1:-1;pn==ln&&(pn==1?Sn==1?st>=Gt:st<=Gt:Sn==1?st<=Gt:st>=Gt)&&
(Rn=mn,Kn=U)}else Rn=mn,Kn=U}}if(on||Vo){let rn,mn;R.ori==0?(rn=Ut,mn=Nt):(rn=Nt,mn=Ut);let Sn,Gt,ln,pn,Tn,Rt,Jt=!0,bo=Mt.bbox;if(bo!=null){Jt=!1;let At=bo(o,U);ln=At.left,pn=At.top,Sn=At.width,Gt=At.
height}else ln=rn,pn=mn,Sn=Gt=Mt.size(o,U);if(Rt=Mt.fill(o,U),Tn=Mt.stroke(o,U),Vo)U==Kn&&Rn<=vn.prox&&(F=ln,I=pn,te=Sn,Ce=Gt,Se=Jt,he=Rt,X=Tn);else{let At=sn[U];At!=null&&(Uo[U]=ln,Go[U]=pn,df(At,Sn,
Gt,Jt),uf(At,Rt,Tn),Pn(At,cn(ln),cn(pn),ae,D))}}}}if(Vo){let U=vn.prox,ze=$o==null?Rn<=U:Rn>U||Kn!=$o;if(on||ze){let ot=sn[0];ot!=null&&(Uo[0]=F,Go[0]=I,df(ot,te,Ce,Se),uf(ot,he,X),Pn(ot,cn(F),cn(I),ae,
D))}}}if(He.show&&Jn)if(u!=null){let[T,E]=ut.scales,[L,F]=ut.match,[I,te]=u.cursor.sync.scales,Ce=u.cursor.drag;if(_t=Ce._x,wt=Ce._y,_t||wt){let{left:Se,top:he,width:X,height:U}=u.select,ze=u.scales[I].
ori,ot=u.posToVal,vt,qe,st,Ut,Nt,rn=T!=null&&L(T,I),mn=E!=null&&F(E,te);rn&&_t?(ze==0?(vt=Se,qe=X):(vt=he,qe=U),st=P[T],Ut=z(ot(vt,I),st,w,0),Nt=z(ot(vt+qe,I),st,w,0),Es(_n(Ut,Nt),$t(Nt-Ut))):Es(0,w),
mn&&wt?(ze==1?(vt=Se,qe=X):(vt=he,qe=U),st=P[E],Ut=ee(ot(vt,te),st,x,0),Nt=ee(ot(vt+qe,te),st,x,0),Ns(_n(Ut,Nt),$t(Nt-Ut))):Ns(0,x)}else Dl()}else{let T=$t(qi-Ai),E=$t(Fi-Li);if(R.ori==1){let te=T;T=E,
E=te}_t=Tt.x&&T>=Tt.dist,wt=Tt.y&&E>=Tt.dist;let L=Tt.uni;L!=null?_t&&wt&&(_t=T>=L,wt=E>=L,!_t&&!wt&&(E>T?wt=!0:_t=!0)):Tt.x&&Tt.y&&(_t||wt)&&(_t=wt=!0);let F,I;_t&&(R.ori==0?(F=Xo,I=je):(F=es,I=Ke),Es(
_n(F,I),$t(I-F)),wt||Ns(0,x)),wt&&(R.ori==1?(F=Xo,I=je):(F=es,I=Ke),Ns(_n(F,I),$t(I-F)),_t||Es(0,w)),!_t&&!wt&&(Es(0,0),Ns(0,0))}if(Tt._x=_t,Tt._y=wt,u==null){if($){if(Ki!=null){let[T,E]=ut.scales;ut.
values[0]=T!=null?xn(R.ori==0?je:Ke,T):null,ut.values[1]=E!=null?xn(R.ori==1?je:Ke,E):null}As(qa,o,je,Ke,ae,D,g)}if(zo){let T=$&&ut.setSeries,E=vn.prox;$o==null?Rn<=E&&kn(Kn,ns,!0,T):Rn>E?kn(null,ns,!0,
T):Kn!=$o&&kn(Kn,ns,!0,T)}}on&&(de.idx=g,Ll()),d!==!1&&yt("setCursor")}let Yn=null;Object.defineProperty(o,"rect",{get(){return Yn==null&&Rs(!1),Yn}});function Rs(u=!1){u?Yn=null:(Yn=y.getBoundingClientRect(),
yt("syncRect",Yn))}function Wi(u,d,$,g,_,w,x){V._lock||Jn&&u!=null&&u.movementX==0&&u.movementY==0||(ql(u,d,$,g,_,w,x,!1,u!=null),u!=null?go(null,!0,!0):go(d,!0,!1))}function ql(u,d,$,g,_,w,x,T,E){if(Yn==
null&&Rs(!1),po(u),u!=null)$=u.clientX-Yn.left,g=u.clientY-Yn.top;else{if($<0||g<0){je=-10,Ke=-10;return}let[L,F]=ut.scales,I=d.cursor.sync,[te,Ce]=I.values,[Se,he]=I.scales,[X,U]=ut.match,ze=d.axes[0].
side%2==1,ot=R.ori==0?ae:D,vt=R.ori==1?ae:D,qe=ze?w:_,st=ze?_:w,Ut=ze?g:$,Nt=ze?$:g;if(Se!=null?$=X(L,Se)?i(te,P[L],ot,0):-10:$=ot*(Ut/qe),he!=null?g=U(F,he)?i(Ce,P[F],vt,0):-10:g=vt*(Nt/st),R.ori==1){
let rn=$;$=g,g=rn}}E&&(d==null||d.cursor.event.type==qa)&&(($<=1||$>=ae-1)&&($=No($,ae)),(g<=1||g>=D-1)&&(g=No(g,D))),T?(Ai=$,Li=g,[Xo,es]=V.move(o,$,g)):(je=$,Ke=g)}let Fl={width:0,height:0,left:0,top:0};
function Dl(){$r(Fl,!1)}let Bi,ji,Hi,zi;function Vi(u,d,$,g,_,w,x){Jn=!0,_t=wt=Tt._x=Tt._y=!1,ql(u,d,$,g,_,w,x,!0,!1),u!=null&&(Et(Fa,ja,Ui,!1),As(nf,o,Xo,es,ae,D,null));let{left:T,top:E,width:L,height:F}=He;
Bi=T,ji=E,Hi=L,zi=F}function Ui(u,d,$,g,_,w,x){Jn=Tt._x=Tt._y=!1,ql(u,d,$,g,_,w,x,!1,!0);let{left:T,top:E,width:L,height:F}=He,I=L>0||F>0,te=Bi!=T||ji!=E||Hi!=L||zi!=F;if(I&&te&&$r(He),Tt.setScale&&I&&
te){let Ce=T,Se=L,he=E,X=F;if(R.ori==1&&(Ce=E,Se=F,he=T,X=L),_t&&Qn(A,xn(Ce,A),xn(Ce+Se,A)),wt)for(let U in P){let ze=P[U];U!=A&&ze.from==null&&ze.min!=Fe&&Qn(U,xn(he+X,U),xn(he,U))}Dl()}else V.lock&&
(V._lock=!V._lock,go(d,!0,u!=null));u!=null&&(Bo(Fa,ja),As(Fa,o,je,Ke,ae,D,null))}function hp(u,d,$,g,_,w,x){if(V._lock)return;po(u);let T=Jn;if(Jn){let E=!0,L=!0,F=10,I,te;R.ori==0?(I=_t,te=wt):(I=wt,
te=_t),I&&te&&(E=je<=F||je>=ae-F,L=Ke<=F||Ke>=D-F),I&&E&&(je=je<Xo?0:ae),te&&L&&(Ke=Ke<es?0:D),go(null,!0,!0),Jn=!1}je=-10,Ke=-10,Le.fill(null),go(null,!0,!0),T&&(Jn=T)}function Gi(u,d,$,g,_,w,x){V._lock||
(po(u),wl(),Dl(),u!=null&&As(rf,o,je,Ke,ae,D,null))}function Ji(){C.forEach(Xg),_l(o.width,o.height,!0)}Lo(nl,ms,Ji);let os={};os.mousedown=Vi,os.mousemove=Wi,os.mouseup=Ui,os.dblclick=Gi,os.setSeries=
(u,d,$,g)=>{let _=ut.match[2];$=_(o,d,$),$!=-1&&kn($,g,!0,!1)},Ct&&(Et(nf,y,Vi),Et(qa,y,Wi),Et(of,y,u=>{po(u),Rs(!1)}),Et(sf,y,hp),Et(rf,y,Gi),Ka.add(o),o.syncRect=Rs);let gr=o.hooks=e.hooks||{};function yt(u,d,$){
El?Cs.push([u,d,$]):u in gr&&gr[u].forEach(g=>{g.call(null,o,d,$)})}(e.plugins||[]).forEach(u=>{for(let d in u.hooks)gr[d]=(gr[d]||[]).concat(u.hooks[d])});let Qi=(u,d,$)=>$,ut=ft({key:null,setSeries:!1,
filters:{pub:gf,sub:gf},scales:[A,k[1]?k[1].scale:null],match:[bf,bf,Qi],values:[null,null]},V.sync);ut.match.length==2&&ut.match.push(Qi),V.sync=ut;let Ki=ut.key,Il=pd(Ki);function As(u,d,$,g,_,w,x){
ut.filters.pub(u,d,$,g,_,w,x)&&Il.pub(u,d,$,g,_,w,x)}Il.sub(o);function $p(u,d,$,g,_,w,x){ut.filters.sub(u,d,$,g,_,w,x)&&os[u](null,d,$,g,_,w,x)}o.pub=$p;function gp(){Il.unsub(o),Ka.delete(o),io.clear(),
Va(nl,ms,Ji),f.remove(),Ne?.remove(),yt("destroy")}o.destroy=gp;function Wl(){yt("init",e,t),Ti(t||e.data,!1),K[A]?Nl(A,K[A]):wl(),ur=He.show&&(He.width>0||He.height>0),mo=on=!0,_l(e.width,e.height)}return k.
forEach(xi),C.forEach(Qm),n?n instanceof HTMLElement?(n.appendChild(f),Wl()):n(o,Wl):Wl(),o}xt.assign=ft;xt.fmtNum=oi;xt.rangeNum=ol;xt.rangeLog=ll;xt.rangeAsinh=ti;xt.orient=Fo;xt.pxRatio=Ee;xt.join=
z$;xt.fmtDate=ri,xt.tzDate=tg;xt.sync=pd;{xt.addGap=Fg,xt.clipGaps=cl;let e=xt.paths={points:wd};e.linear=vd,e.stepped=Wg,e.bars=Bg,e.spline=Hg}var Td=150,ys=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],vs=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Cn(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=ye(null),i=ye(void 0),c=ye(e),[f,p]=j(null);c.current=e,Be(()=>{let m=a.current,b=new xt({...e0(()=>c.current,p),width:m.clientWidth,height:Td},[[]],m);i.current=b;let y=new ResizeObserver(()=>b.setSize(
{width:m.clientWidth,height:Td})),v=()=>b.redraw(!1,!0);return y.observe(m),addEventListener("theme",v),document.fonts.ready.then(v),()=>{y.disconnect(),removeEventListener("theme",v),b.destroy()}},[]),
Be(()=>{let m=o.map(({values:b})=>r?b.map(y=>y===null?y:Math.max(y,ys[0])):b);i.current?.setData([n,...m])},[n]);let h=({values:m})=>(f===null?m.findLast(b=>b!==null):m[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Re(n[f]):Nr()}</div>
		</header>
		<div class="legend">
			${o.map(m=>l`
				<span class="key ${m.colour}">${m.label} <b>${s(h(m))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function e0(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>vs("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,f)=>{let p=Math.min(ys.findLastIndex(m=>m<=(c??.01)),ys.length-2),h=ys.find((m,b)=>b>p&&m>=(f??1))??f;return[ys[Math.max(p,0)],h]}}:{
range:(i,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,f,p,h)=>c.map(m=>h>=86400||Ds(m)==="00:00"?Nc(m):Ds(m))},{...r,size:60,space:28,grid:{stroke:()=>vs(
"line"),width:1},values:(i,c)=>c.map(f=>f===null?"":s(f)),...o&&{splits:(i,c,f,p)=>ys.filter(h=>h>=f&&h<=p),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>vs(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${vs(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>vs(i.colour),filter:t0}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>n0(i,e().marks)]}}}function t0(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function n0(e,t){let{ctx:n,bbox:o}=e,s=xt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=vs("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var Md=[["hour","Hour"],["day","Day"],["week","Week"]];function Hn(e){return Md.some(([t])=>t===e.range)?e.range:"hour"}function zn({range:e}){return l`<${On} label="Time range" options=${Md} param="range" value=${e} />`}
function ks(e,t){return W(ce("history",{range:e,...t}),e==="hour"?Te*2:Xe)}function ml(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var o0=30;function di(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-o0),0)}function mi({from:e,step:t},n){let o=Lt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=di(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((f,p)=>f===null?f:f*60/(p===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,f)=>e+(r+f)*t),cut:a,perMinute:i}}function Od(e){let{times:t,cut:n,
perMinute:o}=mi(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function xs({history:e,backlog:t=!0}){let{data:n}=e,o=rt(()=>n&&Od(n),[n]);if(!n||!o)return l`<div class="plots absent"><${oe} of=${e} /></div>`;if(!n.tracked)return l`<${q}>
			<${ne} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:Ze,tick:qn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${Cn} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${Cn} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function Ss({history:{data:e}}){let t=rt(()=>e&&Od(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:we,tick:we,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"p50",colour:"accent",values:s}];return l`<div class="plots">
		<${Cn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Cn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var pi=["concurrency","rate","group_concurrency","group_rate"],Pd=e=>e.endsWith("rate");function Cd(e,t){let n=e[t];return n?typeof n=="string"?n:`${O(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Ed({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=pi.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[Gs(i),l`<div class="limit">
		<b>${Cd(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${Cd(n,i)}</span>`}
		${e.waits_for===i&&l`<${ue} tone="accent">Reached<//>`}
	</div>`]);return l`<${q} title="Limits" aside="for the whole cluster">
		<${Yt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${pe} at=${o} /></span>
			<${et} verb="End override" act=${async()=>(await ve("DELETE",re("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function Nd({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=pi.filter(c=>r[c]!=="").map(c=>[c,Pd(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await ve("\
POST",re("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Ue(i)}.`},s=pi.map(r=>l`<${Wn} label=${Gs(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Pd(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${oo} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Zs} />
	<//>`}function Rd({queue:e}){return l`<${oo} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await ve("POST",re("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Ue(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Zs} />
	<//>`}function Ad({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${pe} at=${o} /></span>`}var s0=10;function pl({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function Ld({params:e,overview:t}){let n=e.order==="name"?"name":
"load",o=Bt(e),s=W(ce("queues",{match:e.match,order:n,limit:ct,offset:o||""}),ge),r=W("history/queues?range=hour",Xe),{data:a}=s,i=[["load","Fullest"],["name","A to Z"]],c=e.match?l`<${ne} title="No queue has such a name">Try a shorter part of it.<//>`:
l`<${hi} />`;return l`<${fe} title="Queues">
			<${kt} label="Find a queue" value=${e.match} />
			<${On} label="Order" param="order" value=${n} options=${i} />
		<//>
		<${q}>
			${!a&&l`<${oe} of=${s} />`}
			${a?.total===0&&c}
			${!!a?.total&&l`
				<${$i} queues=${a.queues} unserved=${t.unserved} hour=${r.data} />
				<${jt} from=${o} total=${a.total} />
			`}
		<//>`}function hi(){return l`<${ne} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function hl({queue:e,unserved:t}){if(e.paused)return l`<${ue} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${ue} tone="bad">No worker<//>`;if(e.held_until)return l`<${ue} tone="warn">Held<//>`;
let n=e.waits_for;return n&&l`<span class="badge accent" title="Its jobs wait for ${no(n)}">
		${zr(n)}
	</span>`}var qd=e=>e.paused||!!e.held_until;function $i({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(p=>[p.queue,p])),r=Ra(),a=p=>{let h=r?.(p);return!h||!p.waiting_since||Lt()-B(p.
waiting_since)<s0?null:l`<p class="remark muted">Backlog ${Aa(h)}</p>`},i=(p,h,m)=>({title:p,style:`number w6 ${m}`,cell:b=>l`<${Dn} n=${pl(b)[h]} href=${S("jobs",{queue:b.queue,state:h})}
			label="${p.toLowerCase()} in ${b.queue}" tone=${h==="failed"?"bad":void 0} />`}),c=p=>{let h=s.get(p.queue);return h&&n?.seconds?Ze(h.done*60/n.seconds):me},f=[{title:"Queue",cell:p=>l`<div class="with-badge">
				<a class="row" href=${S("queue",{name:p.queue})}>${p.queue}</a>
				<${hl} queue=${p} unserved=${t} />
			</div>${a(p)}`},i("Ready","ready",""),!o&&i("Delayed","delayed","medium"),!o&&i("Reserved","reserved","medium"),i("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:p=>p.waiting_since?
pt(p.waiting_since):l`<span class="faint">${me}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:c},!o&&{title:"Run p95",style:"number w7 large",cell:p=>we(s.get(p.queue)?.run_p95??null)},
!o&&nt()&&{title:"Actions",style:"buttons w7 medium",cell:p=>l`<${Ws} kind="queues" name=${p.queue} paused=${qd(p)} style="small" />`}];return l`<${Oe} label="Queues" columns=${f} rows=${e}
		id=${p=>p.queue} />`}function Fd({params:e,overview:t}){let{name:n=""}=e,o=W(re("queues",n),ge),s=Hn(e),r=ks(s,{queue:n}),a=so({queue:n}),{data:i}=o,c=i&&l`
		<${hl} queue=${i} unserved=${t.unserved} /><${Ad} queue=${i} />
	`,f=l`<${fe} title=${n} above=${["Queues",S("queues")]} badge=${c}>
		${i&&l`
			<${Ws} kind="queues" name=${n} paused=${qd(i)} />
			${t.limits&&l`<${Rd} queue=${n} /><${Nd} queue=${i} />`}
			<${zn} range=${s} />
		`}
	<//>`;if(!i)return l`${f}<${oe} of=${o} />`;let p=m=>({value:O(pl(i)[m]),href:S("jobs",{queue:n,state:m})}),h=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return l`${f}
		<div class="figures">
			<${Me} label="Ready" ...${p("ready")} note="wait for ${h}" />
			<${Me} label="Oldest wait" value=${i.waiting_since?pt(i.waiting_since):me}
				note="of those" />
			<${Me} label="Delayed" ...${p("delayed")} note="are not due yet" />
			<${Me} label="Reserved" ...${p("reserved")} note="by workers" />
			<${Me} label="Failed" ...${p("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Me} label="Completed" ...${p("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${r0} queue=${i} />`}
		<div class="restraints"><${Ed} queue=${i} /><${Zu} queue=${i} /></div>
		<${xs} history=${r} />
		<${Ss} history=${r} />
		<${ro} polled=${a} filter=${{queue:n}} />`}function r0({queue:e}){let t=Ra(e.queue);if(!t)return null;let n=t(e);return l`<${Y} tone=${n?.outlook==="grows"?"warn":"calm"}>
		The backlog ${n?Aa(n):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var $l=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Dd(e,t){let n=ce("jobs",e),[o,s]=j($l(n)),r=ye(o),a=ye(new AbortController),i=p=>s(r.current=p);async function c(p,h){
a.current.abort();let{signal:m}=a.current=new AbortController;for(let b=p;b.searching;){try{let y=Math.min(h-b.jobs.length,4*ct),v=await Mn(ce("jobs",{...e,limit:y,cursor:b.cursor??""}),m),M=new Set(b.
jobs.map(k=>k.id)),N=[...b.jobs,...v.jobs.filter(k=>!M.has(k.id))];b={of:n,jobs:N,scanned:b.scanned+v.scanned,total:v.total,reach:v.reach,cursor:v.next_cursor,requests:b.requests+1,searching:v.next_cursor!==
null&&N.length<h}}catch(y){b={...r.current,searching:!1,problem:at(y)}}if(m.aborted)return;i(b)}}Be(()=>{i($l(n));let p=aa(async(h,m)=>{let{jobs:b,requests:y,searching:v,cursor:M,problem:N}=r.current,
k=y<=1&&!v&&(M===null||b.length>=ct||!!N),C=Math.max(b.length,Is().rows??0,ct);(m||k&&!rs(t.current))&&await c($l(n),C)},ge*1.5);return()=>{p(),a.current.abort()}},[n]);let f=o.of===n?o:$l(n);return ia(
f.searching&&f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),Rr({rows:f.jobs.length+ct}),c(r.current,f.jobs.length+ct)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function Id({
reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${pt(a)} in ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"Com\
pleted jobs are found only while they are kept.",n.length>0&&`Completed jobs are not kept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${H(
o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.filter(Boolean).join(" ")}</p>`}var l0={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Wd({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(C=>C!=="queue"&&C!=="state"),{data:i}=W(n?re("queues",n):"",ge),c=n?i?.queue===n&&pl(i):t.jobs,f=o==="failed"&&!s&&Ca(e),p=Ca(e)?{...e,state:""}:{queue:n,reason:s},h=so(f||s?p:void 0),m=ye(
null),b=Dd(e,m),y=Kt(h.data?.reasons.find(({key:C})=>C===s)?.label??""),v=Kr(e,y).filter(({key:C})=>C!=="state"),M=n&&i&&l`<${hl} queue=${i} unserved=${t.unserved} />`,N=a.length===0&&c,k=b.jobs.some(
C=>C.waits_for==="group_hold");return l`<${fe} title="Jobs" above=${n&&[n,S("queue",{name:n})]} badge=${M}>
			${n&&r&&t.limits&&l`<${Na} queue=${n} group=${r} held=${k} />`}
			<${Ku} filter=${e} reason=${y} />
		<//>
		<${a0} queue=${n} />
		<${Vu} filter=${e} reloadedAt=${t.reloaded_at} />
		${v.length>0&&l`<div class="chips">
			${v.map(({key:C,label:P,value:G})=>l`<a class="chip" href=${ke({[C]:""})} title=${G}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${P}</span>
				<bdi>${G}</bdi>
				<${Wt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${ke({state:"",reason:""})} aria-current=${!o}>
				All <span>${N&&O(Object.values(N).reduce((C,P)=>C+P))}</span>
			</a>
			${Object.entries(hn).map(([C,P])=>l`
				<a aria-current=${C===o} href=${ke({state:C,reason:C==="failed"?s:""})}>
					${P} <span>${N&&O(N[C])}</span>
				</a>
			`)}
		</nav>
		${f&&(h.data?.reasons.length??0)>1&&l`
			<${ro} polled=${h} filter=${e} most=${4} />
		`}
		<div ref=${m}><${c0} results=${b} state=${o} narrowed=${a.length>0} /></div>
		<${Id} reach=${b.reach} />`}function a0({queue:e=""}){let[t,n]=j(e),[o,s]=j(!1);Ot(()=>n(e),[e]);let r=W(o?ce("queues",{match:t.trim(),order:"load",limit:20}):"",Xe);function a(i){i.preventDefault();
let{field:c,words:f}=i.target;Xn(ke({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(l0).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var i0=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function c0({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:f}=e,p=jr(o.some(y=>y.state==="reserved"&&y.progress)),h=[{title:"Job",cell:y=>l`<${u0} job=${y} withState=${!t} latest=${p(y)} />`},{title:"Queue",style:"\
w9 medium",cell:y=>l`<a class="quiet" href=${ke({queue:y.queue})}>${y.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:y=>l`<span title=${Wr(y)}>${ru(y)}</span>`},{title:i0.get(t)??"W\
hen",style:"number w7 muted",cell:y=>Ir(y)?"no time-out":l`<${pe} at=${y.ended_at??y.reserved_at??y.due_at??y.pushed_at} />`},nt()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:y=>l`<${Jr} job=${y} inRow />`}],
m=c>0&&r!==null,b=n?`${H(o.length,"job")} found in ${O(a)} of ${O(Math.max(i,a))}`:`${O(o.length)} of ${O(i)}`;return l`<${q}>
		${f&&(at(f).status===404?l`<${ne} title="No queue has this name">
				Look in <a href=${ke({queue:""})}>all queues</a>, or see <a href=${S("queues")}>their names</a>.
			<//>`:l`<${Y} tone="bad">${$e(f.message)}<//>`)}
		${n&&m&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${b}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${Oe} label="Jobs" columns=${h} rows=${o} id=${y=>y.id} />
			<footer>
				<span>${m?b:H(o.length,"job")}</span>
				${m&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&l`<${d0} state=${t} narrowed=${n} />`}
	<//>`}function u0({job:e,withState:t,latest:n}){let o=rt(()=>Su(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${no(e.waits_for)}`,r=rt(()=>({progress:e.progress}),
[e]);return r.progress=n??r.progress,l`<div class="with-badge">
			<a class="row" href=${it(e)}>${e.name?l`<${Pt} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&l`<${Gr} job=${e} />`}
			${e.original_id!==e.id&&l`<${ue}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">Report of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${to} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${Ys} awaits=${e.awaits} /></p>`}
		${e.children&&l`<${_a} of=${e.children} />`}
		${e.parent&&l`<p class="muted"><${Ur} parent=${e.parent} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${ke({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${Kt(e.reason)}</p>
		`}`}var f0=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, an attempt, a signal or childre\
n."]],["reserved",["No job is reserved","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["c\
ompleted",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function d0({state:e,narrowed:t}){if(t)return l`<${ne} title="No job matches">
			${e?l`Remove a filter, or <a href=${ke({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=f0.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${ne} title=${n}>${o}<//>`}function Hd({params:{prefix:e,from:t},overview:n}){return n.locks?l`<${fe} title="Locks"><${kt} label="Name begins with" param="prefix" value=${e} /><//>
		<${m0} />
		<${p0} prefix=${e} from=${t} />`:l`<${fe} title="Locks" />
			<${q}>
				<${ne} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${S("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var Bd=.9;function m0(){let{data:e}=W("kv",ge);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries({locks:t,values:n}).map(
([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Qt(f.bytes)} of ${Qt(o.bytes)}`})),i=`of at most ${qn(o.keys)}`;return l`${a.map(({name:c,share:f})=>f>=Bd&&l`<${Y} tone="warn">
			<b>The space for ${c} is ${ko(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Me} label="Locks held" value=${O(t.keys)} note=${i} />
			<${Me} label="Waiting for a lock" value=${O(s)} note="calls on this node" />
			<${Me} label="Locks taken" value=${O(r.acquired)}
				note="so far; ${qn(r.forced)} freed by force" />
			<${Me} label="Values" value=${O(n.keys)} note=${i} />
			${a.map(({name:c,share:f,note:p})=>l`<${Me} label="Space used by ${c}"
				value=${ko(f)} note=${p} tone=${f>=Bd?"warn":void 0} />`)}
		</div>`}function p0({prefix:e,from:t}){let n=W(ce("locks",{prefix:e,cursor:t,limit:ct}),ge),o=as();if(!n.data)return l`<${q}><${oe} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${g0} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:f,node:p,owner:h,holder:m})=>l`<${b0} origin=${f} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(p)}</bdi>, owner <bdi>${h}</bdi></p>
				<${_0} state=${m} name=${c} />`},gi("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Re(B(c))}">${pt(c)}</time>
		`),gi("Expires","w9",c=>l`<${w0} lock=${c} at=${a} />`),gi("Fence","w8 muted",({fence:c})=>l`<span title="Fencing number ${c}">${c}</span>`),nt()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${y0} lock=${c} />`}];
return l`<div class="locks"><${q}>
		${s.length===0?l`<${h0} prefix=${e} paged=${!!(t||r)} />`:l`<${Oe} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${ke({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${ke({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function gi(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function h0({prefix:e,paged:t}){return t?l`<${ne} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${ne} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${ke({prefix:""})}>all locks</a>.
		<//>`:l`<${ne} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var zd="laravel_unique_job:",$0=[[zd,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function g0({name:e}){let[t,n]=$0.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${gl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${gl(o)}</span>${gl(e.slice(o.length))}</bdi>
		<a class="tag" href=${ke({prefix:o,from:""})}>${n}</a>`}function gl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function b0({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?it(e):t==="schedule"&&S("schedule",{name:n}),r=l`<${Pt} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var jd={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function _0({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=jd[e]??jd.unknown,r=e==="ended"&&t.includes(zd);return l`<p class="holder-state" title=${s}><${ue} tone=${r?"calm":o}>${n}<//></p>`}function w0({lock:{expires_in:e,
tied:t},at:n}){let o=B(n)+(e??0),s=o-Lt()<1?"now":`in ${Ue(o-Lt())}`;return l`${e!==null&&l`<span title=${Re(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function y0({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await ve("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${gl(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${et} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var v0=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Vd=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Ud=e=>W(ce("history/names",{range:e}),Te*2),Gd=(e,t)=>t?Ze(e.done*60/t):
me,Jd=({done:e,failed:t})=>t?`${Ze(Math.round(t*1e3/(e+t))/10)}%`:me;function Qd(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${we(n.
before)} to ${we(n.after)}`:""}function Kd({params:e,overview:t}){let n=Hn(e),o=Ud(n),s=v0.find(v=>v===e.order)??"done",r=Bt(e),{rows:a=[],other:i=null,seconds:c=0}=o.data??{},f=new Map(a.map(v=>[v,Qd(
o.data,v)])),p=a.filter(v=>ls(v.name||v.queue,e.match)).sort((v,M)=>(M[s]??-1)-(v[s]??-1)),h=!e.order&&!!o.data?.slower;h&&p.sort((v,M)=>+!f.get(v)-+!f.get(M)),i&&!e.match&&p.push(i);let m=(v,M,N)=>({
title:v,order:M,style:`number w7 ${N}`,cell:k=>we(k[M])}),b=[{title:"Name",cell:v=>v===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${S("name",{name:v.name,queue:v.name?"":v.queue,range:e.range})}>
					${v.name?l`<${Pt} name=${v.name} />`:l`<span class="muted">Unnamed in </span>${v.queue}`}
				</a>
				${f.get(v)&&l`<p class="remark warn">${f.get(v)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:v=>O(v.done)},{title:"A minute",style:"number w6 large",cell:v=>Gd(v,c)},{title:"Fai\
led",order:"failed",style:"number w6",cell:v=>v===i?O(v.failed):l`<${Dn} n=${v.failed} tone="bad" label="failed"
					href=${S("jobs",{state:"failed",...Vd(v)})} />`},{title:"Share",style:"number w5 large muted",cell:Jd},m("Wait p50","wait_p50","large"),m("Wait p95","wait_p95","medium"),m("Run p50","run_p50","me\
dium"),m("Run p95","run_p95","small")],y=e.match?"No job has had such a name":`No jobs in the last ${n}`;return l`<${fe} title="Names">
			<${kt} label="Find a name" value=${e.match} />
			<${zn} range=${n} />
		<//>
		${!t.names&&l`<${Y} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${q}>
			${!o.data&&l`<${oe} of=${o} />`}
			${o.data&&p.length===0&&l`<${ne} title=${y}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${p.length>0&&l`
				<${Oe} label="Names" columns=${b} order=${h?void 0:s}
					rows=${p.slice(r,r+ct)}
					id=${v=>`${v.queue} ${v.name}`} />
				<${jt} from=${r} total=${p.length} />
			`}
		<//>`}function Yd({params:e}){let{name:t="",queue:n=""}=e,o=Vd(e),s=Hn(e),r=ks(s,o),a=so(o),{data:i}=Ud(s),c=i?.rows.find(h=>h.name===t&&(t||h.queue===n)),f=c&&Qd(i,c),p=["Names",S("names",{range:e.
range})];return l`<${fe} title=${t||`Unnamed in ${n}`} above=${p}>
			<a class="button" href=${S("jobs",o)}>Show its jobs</a>
			<${zn} range=${s} />
		<//>
		${f&&l`<${Y} tone="warn">${f}, in the median.<//>`}
		<div class="figures">
			<${Me} label="Completed" value=${c?O(c.done):me}
				note="${c&&i?Gd(c,i.seconds):0} a minute"
				href=${S("jobs",{state:"completed",...o})} />
			<${Me} label="Failed" value=${c?O(c.failed):me}
				note=${c?.failed?`${Jd(c)} of those that ended`:`in the last ${s}`}
				tone=${c?.failed?"bad":void 0} href=${S("jobs",{state:"failed",...o})} />
			<${Me} label="Wait p50" value=${we(c?.wait_p50??null)} note="half start sooner" />
			<${Me} label="Wait p95" value=${we(c?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Me} label="Run p50" value=${we(c?.run_p50??null)} note="half are quicker" />
			<${Me} label="Run p95" value=${we(c?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${xs} history=${r} backlog=${!1} />
		<${Ss} history=${r} />
		<${ro} polled=${a} filter=${o} />`}function Zd(e){return(e?`last backup ${Ue(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function*Xd(e){e?.overdue&&(yield{tone:"warn",href:S("schedules"),text:`The last good backup is ${Ue(
e.age_seconds)} old.`,advice:"See whether its schedule fails, is paused or was removed."})}var k0={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function em({list:e}){if(!e?.total)return null;let{outboxes:t,total:n}=e;return l`<${q} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${x0} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${O(t.length)} of ${O(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function x0({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:f}=e,p=[[i?"Were waiting":"Waiting",a===null?me:O(n)],["Refused",a===null?me:
O(o)],["Oldest row",r===null?me:Ue(r)],["Receipts",O(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${ue} tone="warn">${k0[f]??f}<//>`}
			</div>
			<p class="muted"><${S0} outbox=${e} /></p>
		</div>
		<dl>${p.map(([h,m])=>l`<div><dt>${h}</dt><dd>${m}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function S0({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Ue(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Ue(e)} ago by <bdi>${n}</bdi>`}
function*tm(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:$e(o)})}var T0=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],M0=["failed","requests","p50","p95"],nm=5;function om({params:e}){let{since:t="1h",route:n=""}=e,o=W(ce("pages",{since:t,
route:n}),["reload","1h"].includes(t)?ge:Xe),{data:s}=o,r=n?["Pages",S("pages",{since:e.since})]:void 0,a=l`<${fe} title=${n||"Pages"} above=${r}>
		${!n&&l`<${kt} label="Find a route" value=${e.match} />`}
		<${On} label="Time range" options=${T0} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${Y} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${$e(c)}
		<//>`)}
		<${im} sums=${s.total} label="Requests" note="since ${Re(B(s.since))}" />
		<${O0} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${P0} errors=${s.errors.filter(i=>lm(i,e))} />`}
		<${E0} range=${C0(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${N0} nodes=${s.nodes} />`}`:l`${a}<${oe} of=${o} />`}function sm({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${H(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${im} sums=${e} label="Pages" note=${t} href=${S("pages")} />`}function*rm({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:a}){let i=S("pages",{since:"reload"}),c=`in the last ${e/60} minutes`;if(o>0){let f=o<n?O(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${O(
n)} of ${H(t,"page")} failed ${c}.`,advice:`${f} of them since the last reload${r?`, most often ${bi(r)}`:""}.`}}else if(s>0){let f=`${H(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${c}.`}}else if(n>0){let f=`${H(n,"page")} failed ${c}.`;yield{tone:"calm",href:S("pages"),text:f,advice:"None has since the last reload."}}if(a.length>0){let f=`\
The pages of ${H(a.length,"node")} are not counted here.`;yield{tone:"calm",href:S("pages"),text:f,advice:$e(a[0].reason)}}}var bi=({method:e,route:t})=>`${e} ${t}`,lm=(e,t)=>ls(bi(e),t.match),am=({failed:e,
requests:t})=>e?ko(e/t):me;function im({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Me} label=${t} value=${O(e.requests)} note=${n} href=${o} />
		<${Me} label="Failed pages" value=${O(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${am(e)} of them`:"no 5xx"} href=${o} />
		<${Me} label="Page time p50" value=${we(e.p50)} note="half are quicker" href=${o} />
		<${Me} label="Page time p95" value=${we(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var cm=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>O(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${O(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:am},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>we(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>we(e.p95)}];function um({
route:e}){return l`<a class="row route" href=${ke({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function O0({pages:{routes:e,other:t},params:n}){let o=M0.find(i=>i===n.order)??"failed",s=Bt(n),r=e.filter(i=>lm(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${um} route=${i} />`:l`<span class="muted">All others</span>`},...cm];return l`<${q}>
		${r.length===0&&l`<${ne} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${Oe} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+ct)}
				id=${i=>`${i.guessed} ${bi(i)}`} />
			<${jt} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function P0({errors:e}){let[t,n]=j(!1),o=ye(null),s=ye(e);if(rs(o.current)||(s.current=e),e.length===0)return null;let r=e.length>nm&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${O(e.length)}`}
	</button>`;return l`<${q} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,nm)).map(a=>l`<li>
				<div>
					<${ue} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${um} route=${a} />
					<span class="muted"><${pe} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function C0(e){let t=(Lt()-B(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function E0({range:e,route:t}){let n=W(ce("history/pages",{range:e,route:t}),e==="hour"?Te*2:Xe),{data:o}=n,s=rt(()=>o&&
mi(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${oe} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${Cn} ...${r} title="Pages a minute" lines=${a} format=${Ze} tick=${qn} />
		<${Cn} ...${r} title="Page time" lines=${i} format=${we} tick=${we} log />
	</div>`}function N0({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${pe} at=${n.since} />`},...cm.map(n=>({...n,order:void 0}))];
return l`<${q} title="By node">
		<${Oe} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var Do=e=>e.remote_workers?.total??0;function fm({params:e,progressOf:t}){let n=Bt(e),o=ce("remote-workers",{match:e.match,limit:ct,offset:n||""}),s=W(o,ge),{data:r}=s;return l`<${q} title="Remote workers" aside=${r&&
`${O(r.running)} of ${O(r.total)} busy`}>
		${!r&&l`<${oe} of=${s} />`}
		${r?.incomplete&&l`<${Y} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${ne} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after its last poll.
		<//>`}
		${!!r?.total&&l`
			<${R0} workers=${r.workers} progressOf=${t} />
			<${jt} from=${n} total=${r.total} />
		`}
	<//>`}function R0({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>`},{title:"Job",cell:r=>l`<${A0} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&pt(r.since)},{title:"\
Times out",style:"number w8 medium",cell:({job:r})=>r&&l`<${pe} at=${r.lease_ends_at} />`},nt()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${Hr} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${Oe} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function A0({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">polled <${pe} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${it(t)}>${t.
name?l`<${Pt} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${H(o,"more job")}`}
		</p>
		<${to} of=${n(t)} running />`}var dm={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},mm=({id:e})=>S("scheduled-task",{id:e});function pm({task:e}){
return e.paused?l`<${ue} tone="warn">Paused<//>`:e.hanging_since?l`<${ue} tone="bad">Hanging<//>`:e.failing_since?l`<${ue} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${ue} tone="bad">Overdue<//>`}function L0({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&B(t)>B(e.started_at)))return l`Skipped<p class="muted"><${pe} at=${t} /></p>`;if(!e)return l`<span class="faint">${me}</span>`;let[n,o]=dm[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${pe} at=${e.started_at} /></p>`}var q0=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${mm(e)}><${Pt} name=${e.name} /></a>
				<${pm} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${L0} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?we(e.duration_ms/1e3):me},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&B(e)<=Lt()?"due":l`<${pe} at=${e} />`}];function _i({schedule:e,params:t}){let n=Bt({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:ct,offset:n||""},s=W(ce("scheduled-tasks",o),Te),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${kt} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${q} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${oe} of=${s} />`}
		${r?.total===0&&l`<${ne} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${Oe} label="Scheduled tasks" columns=${q0} rows=${r.tasks}
				id=${i=>i.id} />
			<${jt} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function hm({params:{id:e=""}}){let t=W(re("scheduled-tasks",e),ge*2);if(!t.data||t.problem?.status===404)return l`<${fe} title="Scheduled task" above=${["Schedules",S("schedules")]} />
			<${oe} of=${t} />`;let{task:n,runs:o}=t.data,s=S("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Re(B(n.next_at))}, ${Fn(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",O(n.runs)],["Failed",n.failed>0&&O(n.failed)],["Han\
ging since",n.hanging_since&&Re(B(n.hanging_since))],["Failing since",n.failing_since&&Re(B(n.failing_since))],["Last skipped",n.skipped_at&&`${Fn(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${fe} title=${n.name} above=${["Schedules",S("schedules")]}
			badge=${l`<${pm} task=${n} />`}>
			<${F0} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${Y} tone="bad">
			<b>It is overdue: it was due at ${Re(B(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${q} title="Runs">
				${o.length===0&&l`<${ne} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${D0} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${q} title="Details"><${Yt} rows=${a} /><//>
			</div>
		</div>`}function F0({task:e}){return l`<${et} verb="Forget" act=${async()=>(await ve("DELETE",re("scheduled-tasks",e.id)),Xn(S("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function D0({run:e,open:t}){let[n,o]=dm[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${we(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Re(B(e.started_at))}</span>
		</header>
		<${Eo} text=${e.error} open=${t} />
		<${Xs} text=${e.output} open=${t} />
	</li>`}function I0(e){return e.hanging_since?["hangs",`A run began ${Fn(e.hanging_since)}, and has not ended.`]:e.failing_since?["is failing",e.problem]:["is overdue",`It was due ${Fn(e.stayed_out_at??
"")}.`]}function*$m(e){let{first:t=[],total:n=0}=e??{};for(let o of t){let[s,r]=I0(o);yield{tone:"warn",href:mm(o),text:`The scheduled task \u201C${o.name}\u201D ${s}.`,advice:r}}if(n>t.length){let o=`${H(
n-t.length,"more scheduled task has","more scheduled tasks have")} trouble.`;yield{tone:"warn",href:S("schedules"),text:o}}}var W0=4;function bm({overview:e}){let t=W("doctor",Xe),n=W("notices",Xe),[o,s]=j(!1),r=H0(e,n.data?.open??[],t.data?.findings??[]),a=r.filter(({tone:b})=>b!=="calm"),i=Math.min(Math.max(a.length,2),W0),
c=a[0]?.tone??"good",f=a.length?`${H(a.length,"thing needs","things need")} attention`:"All is well",p=H(e.nodes.total,"node"),h=H(e.queues.total,"queue"),m=(o?r:r.slice(0,i)).map(({tone:b,text:y,advice:v,
href:M})=>l`<li class=${b}>
		<p>${M?l`<a href=${M}>${y}</a>`:l`<b>${y}</b>`} <span class="muted">${v}</span></p>
	</li>`);return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${c}><${Wt} name=${c} />${f}</h2>
			<div class="aside">${p} · ${h} · ${B0(e)} · ${Zd(e.backup)}</div>
		</header>
		${r.length>0&&l`<ul>${m}</ul>`}
		${r.length>i&&l`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":j0(a.length-i,r.length-Math.max(a.length,i))}
			</button>
		</footer>`}
	</section>`}function B0(e){let t=H(e.processes.total,"worker process","worker processes");if(Do(e)===0)return t;let n=H(Do(e),"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function j0(e,t){
return`Show ${[e>0&&`${e} more`,t>0&&H(t,"hint")].filter(Boolean).join(", and ")}`}function H0(e,t,n){let o=[...z0(e),...Xd(e.backup),...tm(e.outboxes),...$m(e.troubled_tasks),...V0(e,t),...U0(e.notes,
n)],s=["bad","warn","calm"];return[...rm(e.pages),...o].sort((r,a)=>s.indexOf(r.tone)-s.indexOf(a.tone))}function*z0({nodes:e,ready:t,reason:n,names:o}){let s=S("cluster");e.leader?t||(yield{tone:"bad",
href:s,text:"This node is not ready.",advice:$e(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voting nodes are up."};let r=e.leader?"The o\
thers go on without it. Start it again, or replace it.":"Start it again.";for(let a of e.down)yield{tone:"bad",href:s,text:`Node ${a} is down.`,advice:r};for(let a of o?e.silent:[])yield{tone:"warn",href:s,
text:`Node ${a} does not answer.`,advice:"It may hang, or be overloaded."}}function*V0({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:S("queue",{name:r}),text:`No wo\
rker takes the jobs of ${r}.`,advice:"Add the queue to a [[worker]] and reload the configuration, or start a remote worker for it."};for(let r of t.failing)yield{tone:"warn",href:S("schedule",{name:r}),
text:`The schedule ${r} is failing.`,advice:"Its runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:S("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"It starts no run\
 until you resume it."};for(let{kind:r,subject:a,text:i}of s){let c={tone:"warn",text:$e(i)};if(r==="wait"&&!e.includes(a)){let f=n.limited.find(({queue:p})=>p===a);yield{...c,href:S(a?"queue":"queues",
{name:a}),advice:f?`Its jobs wait for ${no(f.waits_for)}, so more processes would not help.`:"Give it more processes or remote workers, or look for slow jobs."}}else if(r==="failures")yield{...c,href:S(
"jobs",{state:"failed",queue:a}),advice:o.failed?"Mend the cause, then retry them.":"None of them is left."};else if(r==="remote_job_silent")yield{...c,href:S("workers"),advice:"Otherwise a job stays \
reserved until its lease ends."};else if(r==="schedule_missed"){let f=S(a?"schedule":"schedules",{name:a}),h=(a?t.missed.includes(a):t.missed.length>0)?"Back-fill it, if that work is still needed.":"I\
t goes on with its next run.";yield{...c,href:f,advice:h}}}if(o.failed>0){let r=`${H(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:S("jobs",{state:"failed"}),text:r,advice:"Look at \
the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"calm",href:S("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.
paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{tone:"calm",href:S("queues"),text:`${H(n.paused_total,"queue")} are paused:`,advice:r}}}var gm=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;
function*U0(e,t){let n=t.filter(o=>o.advice!=="do what the line says");for(let{check:o,level:s,text:r,advice:a}of n)if(!(s==="ok"||/^queues?\b/.test(o)||o==="failed pages"||gm.test(r)))if(o==="node"){
let i=r.startsWith("daemon ")?S("workers"):void 0;yield{tone:s==="problem"?"bad":"warn",href:i,text:$e(r),advice:$e(a)}}else{let i=`${o[0].toUpperCase()}${o.slice(1)}:`;yield{tone:s==="problem"?"bad":
"calm",text:i,advice:`${r}. ${$e(a)}`}}for(let o of e.filter(s=>!gm.test(s))){let[,s=o,r=""]=/^(.{12,}?)[:.] (.*)$/s.exec(o)??[];n.some(a=>a.text.startsWith(s)&&a.text!==o)||(yield{tone:"warn",text:$e(
s),advice:$e(r)})}}function _m({params:e,overview:t}){let n=Hn(e),o=ks(n),s=W(n==="hour"?"":"history?range=hour",ge*5),r=o.data?.step===10?o.data:s.data,a=W("queues?order=load&limit=6",ge*2),i=so({}),{jobs:c,oldest:f}=t;
return l`<${fe} title="Overview"><${zn} range=${n} /><//>
		<${bm} overview=${t} />
		<div class="figures">
			<${Me} label="Pushed" value=${Ze(ml(r,"pushed"))}
				note="jobs a minute" href=${S("names")} />
			<${Me} label="Completed" value=${Ze(ml(r,"done"))}
				note="jobs a minute" href=${S("jobs",{state:"completed"})} />
			<${Me} label="Ready" value=${O(c.ready)}
				note="and ${O(c.delayed)} delayed" href=${S("jobs",{state:"ready"})} />
			<${Me} label="Oldest wait" value=${f?pt(f.since):me}
				note=${f?`in ${f.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${f?S("queue",{name:f.queue}):S("queues")} />
			<${Me} label="Reserved" value=${O(c.reserved)}
				note="on ${G0(t)}" href=${S("workers")} />
			<${Me} label="Failed" value=${O(c.failed)} tone=${c.failed?"bad":void 0}
				note="${Ze(ml(r,"failed"))} more a minute" href=${S("jobs",{state:"failed"})} />
		</div>
		<${sm} pages=${t.pages} />
		<${em} list=${t.outboxes} />
		<${xs} history=${o} />
		<div class="halves">
			<${ro} polled=${i} />
			<${q} title="Fullest queues" aside=${l`<a href=${S("queues")}>All queues</a>`}>
				${!a.data&&l`<${oe} of=${a} />`}
				${a.data?.total===0&&l`<${hi} />`}
				${!!a.data?.total&&l`
					<${$i} queues=${a.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${Ss} history=${o} />`}function G0(e){let t=H(e.processes.total,"process","processes"),n=Do(e);return n===0?t:e.processes.total>0?`${t}, ${O(n)} remote`:H(n,"remote worker")}function wm({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=W(t?re("schedules",e,"missed"):"",Te),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=H(o.slots.length,
"run"),i=s===r?`of ${Re(B(s))}`:`from ${Re(B(s))} to ${Re(B(r))}`,c=async()=>{let{ids:h}=await ve("POST",ce(re("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${H(h.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],p=l`<${et} verb="Back-fill ${a}" act=${c} ask=${f} style="primary" />`;return l`<${q} title="Missed runs" aside=${nt()&&
p}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var ym=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function vm({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var km=e=>!!(e.failing_since||e.refused||e.uncomputable),wi=e=>km(
e)||e.troubled_tasks>0;function xm({schedule:e}){return e.paused?l`<${ue} tone="warn">Paused<//>`:km(e)?l`<${ue} tone="bad">Failing<//>`:wi(e)&&l`<${ue} tone="bad">${H(e.troubled_tasks,"task")} in trouble<//>`}
function Sm({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${et} verb="Run now" of=${e} act=${async()=>{let{id:r}=await ve("POST",re("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:it({queue:t,id:r})}}} style=${o??"primary"} />
		<${Ws} kind="schedules" name=${e} paused=${n} style=${o} />`}function Tm({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${H(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Mm({upcoming:e}){let t=e?[32,64].map(n=>`${Ds(e.from+n*e.step)} ${Nr()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function Om({params:e}){
let t=W("schedules",Te),n=W("schedules/upcoming",Xe*4),o=Bt(e),s=(t.data?.schedules??[]).filter(c=>ls(c.name,e.match)).sort((c,f)=>Number(wi(f)||f.paused)-Number(wi(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${S("schedule",{name:c.name})}>${c.name}</a>
					<${xm} schedule=${c} />
				</div>
				<p class="arguments">${vm(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,p]=ym.get(c?.outcome??"")??[me,"faint"];return l`<span class=${p}>${f}</span>
			${c&&l`<p class="muted"><${pe} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${pe} at=${c.next_at} />`},{title:l`<${Mm} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${Tm} upcoming=${n.
data} name=${c.name} />`},nt()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${Sm} schedule=${c} style="small" />`}],i=e.match?"No schedule has such a name":"No schedules yet";return l`<${fe} title="Schedules"><${kt} label="Find a schedule" value=${e.
match} /><//>
		<${q}>
			${!t.data&&l`<${oe} of=${t} />`}
			${t.data&&s.length===0&&l`<${ne} title=${i}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${s.length>0&&l`
				<${Oe} label="Schedules" columns=${a} rows=${s.slice(o,o+ct)}
					id=${c=>c.name} />
				<${jt} from=${o} total=${s.length} />
			`}
		<//>
		<${_i} params=${e} />`}function Pm({params:e}){let{name:t=""}=e,n=W("schedules",Te),o=W(re("schedules",t,"history"),ge*2),s=W(`${re("schedules",t,"next")}?limit=5`,Te),r=W("schedules/upcoming",Xe*4),
a=as(),i=n.data?.schedules.find(b=>b.name===t),c=i&&l`<${xm} schedule=${i} />`,f=l`<${fe} title=${t} above=${["Schedules",S("schedules")]} badge=${c}>
		${i&&l`<${Sm} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${oe} of=${n.data?o:n} />`;let p=o.data?.runs,h=[["Rule",l`<code>${vm(i)}</code>`],["Queue",l`<a href=${S("jobs",{queue:i.queue})}>${i.queue}</a>`],["Fired",O(i.fired)],["Fa\
iled",i.failed>0&&O(i.failed)],["Failing since",i.failing_since&&Re(B(i.failing_since))],["Skipped",i.skipped>0&&`${O(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${O(i.missed)}\
, the last ${Fn(i.last_missed_at)}: ${i.missed_reason}`]],m=s.data?.next.map(b=>[Re(B(b)),l`<${pe} at=${b} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${Y} tone="bad">${$e(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${Y} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${wm} schedule=${i} />
		${i.tasks>0&&l`<${_i} schedule=${t} params=${e} />`}
		<div class="job">
			<${q} title="Runs">
				${!p&&l`<${oe} of=${o} />`}
				${p?.length===0&&l`<${ne} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!p?.length&&l`<ol class="timeline">
					${p.map((b,y)=>l`
						<${J0} key=${b.job} run=${b} queue=${i.queue} nameOf=${a} open=${y===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${q} title="Details"><${Yt} rows=${h} /><//>
				<${q} title="The next 24 hours">
					<div class="inside">
						<${Tm} upcoming=${r.data} name=${t} />
						<${Mm} upcoming=${r.data} />
					</div>
					<${Yt} rows=${m} />
					${s.data?.next.length===0&&l`<${ne} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function J0({run:e,queue:t,open:n,nameOf:o}){let[s,r]=ym.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${we(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${it({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Re(B(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${Eo} text=${e.reason||e.cut_off} open=${n} />`}
		<${Xs} text=${e.output} open=${n} />
	</li>`}var yi=`pogod wanted ${location.pathname}`,Q0=10*6e4;function K0(e){To(t=>t.setItem(yi,`${Date.now()} ${e}`))}function Y0(){let[,e,t=""]=/^(\d+) (.*)$/.exec(To(n=>n.getItem(yi))??"")??[];return To(n=>n.
removeItem(yi)),Date.now()-Number(e)<Q0?t:""}function Cm({address:{view:e,params:t},onDone:n}){let[o,s]=j({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await Mc(i),await n();let c=Y0();
e==="sign-in"&&vo(t.view?`#/${t.view}`:c||S(""))}catch(c){s({busy:!1,refusal:$e(at(c).message)})}}Be(()=>{e!=="sign-in"&&K0(S(e,t))},[e,t]),Be(()=>{e!=="sign-in"||!t.code||(vo(S("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${fa} alt="" width="36" height="36" />
		<${fe} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${Y} tone="bad">${o.refusal}<//>`}</div>
		${Ve.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ve.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ve.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${Er()&&!o.busy&&l`<p><a href=${S("")}>Go on as ${Ve.name}</a></p>`}
	</main>`}var Vn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function Z0({view:e,params:t}){return new Map([["pages",Vn("since","route","match","order","from")],["jobs",Gu],["queues",Vn("match","order","from")],
["names",Vn("match","order","from","range")],["name",Vn(t.name?"name":"queue","range")],["batches",Vn("match","from")],["schedules",Vn("match","from","task","tasks-from")],["workers",Vn("match","from",
"range")],["locks",Vn("prefix","from")],["channels",Vn("app","match")]]).get(e)}function X0(e){let t=Z0(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);for(let[o,s]of Object.
entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s==="")return{name:o,why:"\
is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function Em({address:e,children:t}){let n=X0(e);return n?l`<${fe} title="Not understood" />
		<${q}><${ne} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${ke({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${S("")}>begin at the overview</a>.
		<//><//>`:t}var eb=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?Am(e):me},{title:"State",style:"w7",cell:nb},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||me},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?pt(e):me},{title:"Restarts",style:"number w6",cell:({restarts:e})=>O(e)}];function Nm({daemons:e=[]}){
return e.length>0&&l`<${q}>
		<${Oe} label="Daemons" columns=${eb} rows=${e}
			id=${t=>t.name} />
	<//>`}function Rm({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${Mo(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${tb} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function tb({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${q}>
		<${Y} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${Am(e)}<//>
		${o&&l`<${So} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function nb({state:e,failing:t}){return t?l`<${ue} tone="bad">Failing<//>`:e==="running"?l`<${ue} tone="good">Running<//>`:l`<${ue} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function Am({
last_exit:e,last_exit_at:t}){return l`<${pe} at=${t} />: ${e}`}var Ts=e=>e.max_processes>e.processes;function Lm(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(Ts):[]}function qm({scaling:e,range:t}){let n=W(ce("history/processes",{range:t}),t==="hour"?Te*2:Xe),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${ob} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${oe} of=${n} /></div>`}function ob({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=rt(()=>{let i=s.hosts.find(({name:h})=>h===e);if(!i)return;
let c=di(i.processes,i.processes.length),f=i.processes.map((h,m)=>s.from+m*s.step).slice(c),p=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:p}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${Cn} ...${r} title=${t} marks=${s.marks} format=${Ze} tick=${a} />`}function Im({params:e,overview:t}){let n=W("nodes",ge),o=n.data?.nodes,s=Lm(o?.find(f=>f.self)?.report),r=jr(t.jobs.reserved>0),a=Hn(e),i=Do(t)>0||!!e.match,c=i?o?.filter(f=>!sb(f)):o;return l`<${fe} title="Workers">
			${i&&l`<${kt} label="Find a remote worker" value=${e.match} />`}
			${s.length>0&&l`<${zn} range=${a} />`}
		<//>
		${o&&l`<${Rm} nodes=${o} />`}
		${i&&l`<${fm} params=${e} progressOf=${r} />`}
		${!o&&l`<${oe} of=${n} />`}
		${c?.map(f=>l`
			${t.nodes.total>1&&l`<h2 class="part">${Mo(f)}</h2>`}
			${f.self&&s.length>0&&l`<${qm} scaling=${s} range=${a} />`}
			<${rb} key=${f.id} node=${f} withRemote=${i} progressOf=${r} />
		`)}`}var sb=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function rb({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${Y} tone=${e.up?"warn":"b\
ad"}>
			${e.up?$e(e.error):`Node ${Mo(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(Fm),a=s.filter(c=>!Fm(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${q}>
			<${ne} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${Dm} workers=${r} progressOf=${n} />
		<${ub} report=${o} />
		<${Dm} workers=${a} progressOf=${n} />
		<${Nm} daemons=${o.daemons} />
		${i.length>0&&l`<${q} title="Runs of schedules, and other processes">
			<${Wm} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var Fm=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function Dm({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${ab} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var lb=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function Wm({label:e,list:t,progressOf:n}){return l`<${Oe} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||me},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${it(r)}>
						${r.name?l`<${Pt} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${ue} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${to} of=${n(r)} running />`:l`<span class="muted">${lb.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&pt(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${S("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function ab({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${ue} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=Ts(e)?` \xB7 ${Bm(e)} processes`:"";return l`<${q} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${ib} worker=${e} /></div>
		<${Wm} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${pe} at=${e.last_error_at} />: ${Kt(e.last_error)}</p>
			</footer>
		`}
	<//>`}function ib({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${S("schedule",{name:e})}>Its runs</a>`:
l`${n.slice(0,12).map(o=>l`<a class="tag" href=${S("queue",{name:o})}>${o}</a>`)}
		${n.length>12&&l`<span class="muted">and ${H(n.length-12,"more queue")}</span>`}`}var Bm=e=>Ts(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,cb=e=>Ts(e)?e.current_processes:e.processes;
function ub({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`\
Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${cb(r)}`},o.some(Ts)&&{title:"Processes",style:"number w7 small",cell:Bm},{title:"\
Waiting",style:"number w6",cell:r=>O(r.queued)},{title:"Served",style:"number w8 small",cell:r=>O(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?me:O(r)}];return o.length>
0&&l`<${q}>
		<${Oe} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var fb=new Map([["",[_m,""]],["pages",[om,"pages","route"]],["queues",[Ld,"queues"]],["queue",[Fd,"queues","name"]],["jobs",[Wd,"jobs"]],["job",[Lu,"jobs","queue","id","step"]],["names",[Kd,"names"]],
["name",[Yd,"names","name","queue"]],["batches",[Uc,"batches"]],["schedules",[Om,"schedules"]],["schedule",[Pm,"schedules","name"]],["scheduled-task",[hm,"schedules","id"]],["locks",[Hd,"locks"]],["wo\
rkers",[Im,"workers"]],["channels",[Gc,"channels"]],["cluster",[Jc,"cluster"]]]);function db(){let e=Pc(),[t,n]=j({}),o=ye(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await na()})}catch(r){
let a=at(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Te)}o.current=!1}}return Be(()=>{s(),yo.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!Er()||e.view==="sign-in"?l`<${Cm} address=${e} onDone=${s} />`:l`<${mb} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${oe} of=${t} /></main>`}function mb({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=W("overview",ge),{data:r,problem:a}=s;Be(()=>r&&Ec(r.at),[r]),Lc(),hb();let[i,c,...f]=fb.get(n)??[$b,"none"],p=JSON.stringify([n,f.map(y=>o[y])]),h=Ac(e,p),m=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",b=r?l`<${pb} key=${p}>
			<${Em} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${oe} of=${s} />`;return l`<button class="skip" onClick=${()=>h.current?.focus()}>Skip to the content</button>
		<${jc} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${h} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${Y} tone="bad">
					<b>${$e(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${m&&l`<${Y} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${b}
		</main>
		<${Wc} />`}function pb({children:e}){let[t]=kc(n=>reportError(n));return t?l`<${Y} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function hb(){Ot(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),Xn(S("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function $b(){return l`<${fe} title="Not found" />
		<${q}><${ne} title="No view has this address">Begin at <a href=${S("")}>the overview</a>.<//><//>`}document.body.replaceChildren();mc(l`<${db} />`,document.body);
